package doctest_test

import (
	"strings"
	"testing"

	"whitewater/internal/plan"
)

// TestScenarios: the harness accepts the scenarios and lists of steps that the pages show, including those that no command runs.
func TestScenarios(t *testing.T) {
	count := 0
	for _, page := range pages(t) {
		for _, block := range fence.FindAllStringSubmatch(read(t, page), -1) {
			language, file, text := block[1], block[2], block[3]
			if file == "" && strings.HasPrefix(text, "- ") { // a whole file that is a list has known findings, not steps
				text = "name: steps\nneeds: tests\ntimeline:\n" + text
			}
			if language != "yaml" || !strings.Contains(text, "\ntimeline:") {
				continue
			}
			count++
			if _, err := plan.Parse("example.yaml", []byte(text)); err != nil {
				t.Errorf("%s: %v\n%s", page, err, text)
			}
		}
	}
	if count == 0 {
		t.Error("found no scenario")
	}
}
