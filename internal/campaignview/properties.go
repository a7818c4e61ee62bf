package campaignview

import (
	"fmt"
	"strings"

	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/report/brief"
)

// property is a row in the table of properties.
type property struct {
	huntfolder.Tally
	Class string // its colour
	Runs  string // in how many runs it did what
}

func (h *Hunt) properties() (rows []property) {
	classes := map[string]string{huntfolder.Held: "pass", huntfolder.Broken: "fail", huntfolder.NeverReached: "unknown", huntfolder.Excused: "unknown"}
	for _, t := range h.Properties {
		var parts []string
		add := func(words string, runs int) {
			if runs > 0 {
				parts = append(parts, words+" in "+brief.Digits(runs))
			}
		}
		add("broken", t.Broken)
		add("held", t.Held)
		add("false but inconclusive", t.Excused)
		add("never true", t.NeverTrue)
		rows = append(rows, property{t, classes[t.Outcome], strings.Join(parts, ", ")})
	}
	return rows
}

// propertyCounts returns a text such as "6 held, 0 broken, 1 never reached".
func (h *Hunt) propertyCounts() string {
	n := map[string]int{}
	for _, t := range h.Properties {
		n[t.Outcome]++
	}
	text := fmt.Sprintf("%d held, %d broken, %d never reached", n[huntfolder.Held], n[huntfolder.Broken], n[huntfolder.NeverReached])
	if n[huntfolder.Excused] > 0 {
		text += fmt.Sprintf(", %d inconclusive", n[huntfolder.Excused])
	}
	return text
}
