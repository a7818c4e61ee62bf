package scripts

import "testing"

func TestSteps_RepeatAStepWhoseTestsCouldNotRun(t *testing.T) {
	p := newProject(t)
	p.write("GNUmakefile", `
whole:
	@echo 'a busy host was blamed for 1 repeats and 0 missing results'; echo '    a_test.go:7: only another test can catch it'
counted:
	@echo 'Skipped, because this is missing:'
verbose:
	@echo '    a_test.go:7: needs sbatch'
busy:
	@echo 'a busy host was blamed for 0 repeats and 10 missing results'
broken:
	@false
`)
	const steps = "WHITEWATER_PASSED=passed scripts/steps whole counted verbose busy broken"
	p.want(steps, 1)
	p.want(steps, 1, "make whole has already passed", "== make counted", "== make verbose", "== make busy", "make broken FAILED")
}
