package repertoire

import (
	"time"

	"whitewater/internal/plan/stage"
)

// Known is what earlier runs have reached, and so what further plans can aim at.
type Known struct {
	Points []stage.Point
	Lines  []string // regular expressions for lines that the nodes print now and then

	Effects   map[string]bool // for each kind of fault that has begun: whether it has ever had an effect
	Completed []string        // services that exit when their work is done

	Functions    stage.Functions
	SurveyChance float64 // that a plan looks which functions run

	Number   int // of the plan in its hunt, from 1
	Aims     []Aim
	Timeouts map[string]time.Duration // the longest time after which each service has given up a request

	InRounds  bool          // further rounds may follow the plan
	SlowStart bool          // a start, or a restart, costs as much as many faults at requests
	SuiteTime time.Duration // of one run without faults
}
