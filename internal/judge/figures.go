package judge

import (
	"whitewater/internal/check"
	"whitewater/internal/plan"
)

// figures returns what was measured by the checks that the scenario asks for. Other checks run in every scenario, and their figures would
// crowd every line.
func figures(p *plan.Plan, findings []check.Finding) []string {
	asked := map[string]bool{"heartbeat-rate": p.CheckHeartbeats, check.NameAvailability: true}
	var measured []string
	for _, f := range findings {
		if asked[f.Check] && f.Measured != "" {
			measured = append(measured, f.Measured)
		}
	}
	return measured
}
