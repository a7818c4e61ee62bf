package judge

import "whitewater/internal/check"

// figures returns what was measured by the checks that the scenario asks for. Other checks run in every scenario, and their figures would
// crowd every line.
func (r *run) figures(findings []check.Finding) []string {
	asked := map[string]bool{"heartbeat-rate": r.plan.CheckHeartbeats}
	var figures []string
	for _, f := range findings {
		if asked[f.Check] && f.Measured != "" {
			figures = append(figures, f.Measured)
		}
	}
	return figures
}
