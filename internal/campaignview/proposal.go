package campaignview

import (
	"strings"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/trial/known"
)

// proposal returns a paragraph with the entries that would accept the findings. A hunt has it only if the user has named a file for them.
func (v *View) proposal() []string {
	text := known.Proposal(v.Unlisted)
	if text == "" || (!v.Manifest.Proposes && !v.Manifest.IsChecklist) {
		return nil
	}
	if v.Checklist != nil && v.Checklist.Count(listed.LeftOut) > 0 {
		text += "# The faults that were left out are tried then, and may need entries too. In a fault's name, * stands for any text."
	}
	return strings.Split("\n"+strings.TrimSpace(text), "\n")
}
