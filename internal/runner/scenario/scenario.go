package scenario

import (
	"io/fs"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/plan/selector"
)

// The parts of a scenario.
type (
	Scenario    = plan.Plan
	ClusterSpec = plan.ClusterSpec
	LoadSpec    = plan.LoadSpec
	Step        = plan.Step
	Selector    = selector.Selector
	Expect      = plan.Expect
	Bounds      = plan.Bounds
	ExpectFail  = plan.ExpectFail
	Duration    = yamlfile.Duration
)

// Parse reads a scenario file. If it contains mistakes, the error is a [*yamlfile.Error] with all of them.
func Parse(name string, text []byte) (*Scenario, error) { return plan.Parse(name, text) }

// Catalogue reads every scenario of a folder: first those at its top, then those in folders below, by name. A scenario named NAME must be
// in the file NAME.yaml.
func Catalogue(files fs.FS) ([]*Scenario, error) { return plan.Catalogue(files) }

// FailingChecks returns the names that are allowed in [ExpectFail.Checks].
func FailingChecks() []string { return plan.FailingChecks() }
