package campaignview

import (
	"fmt"
	"strings"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/report/brief"
)

// property is a row in the table of properties.
type property struct {
	campaignfolder.Tally
	Class string // its colour
	Runs  string // in how many runs it did what
}

func (v *View) properties() (rows []property) {
	classes := map[string]string{campaignfolder.Held: "pass", campaignfolder.Broken: "fail", campaignfolder.NeverReached: "unknown", campaignfolder.Excused: "unknown"}
	for _, t := range v.Properties {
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
func (v *View) propertyCounts() string {
	n := map[string]int{}
	for _, t := range v.Properties {
		n[t.Outcome]++
	}
	text := fmt.Sprintf("%d held, %d broken, %d never reached", n[campaignfolder.Held], n[campaignfolder.Broken], n[campaignfolder.NeverReached])
	if n[campaignfolder.Excused] > 0 {
		text += fmt.Sprintf(", %d inconclusive", n[campaignfolder.Excused])
	}
	return text
}
