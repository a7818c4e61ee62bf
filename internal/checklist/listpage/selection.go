package listpage

import (
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/report/brief"
	"whitewater/internal/runfolder"
)

// describeSelection says which tests meet a fault; "" for a short suite.
func describeSelection(s runfolder.Selection) string {
	if s.WhyNot != "" {
		return "the list would be faster and more exact with one test for each fault. It runs the whole suite, because " + brief.Headline(s.WhyNot)
	}
	if len(s.Tests) == 0 {
		return ""
	}
	var others []string
	for _, t := range s.Tests {
		if !t.RunsAlone {
			others = append(others, t.Name)
		}
	}
	text := fmt.Sprintf("%d of %s %s alone, so a fault meets only a test that reaches it",
		len(s.Tests)-len(others), brief.Count(len(s.Tests), "test"), plural.Agree(len(s.Tests)-len(others), "runs", "run"))
	if len(others) > 0 {
		text += "; these need the whole suite, which is slower: " + brief.Line(brief.FirstFew(others))
	}
	return text
}
