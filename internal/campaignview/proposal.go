package campaignview

import (
	"strings"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/trial/known"
)

// proposal returns a paragraph with the entries that would accept the findings. A hunt has it only if the user has named a file for them.
func (h *Hunt) proposal() []string {
	text := known.Proposal(h.Unlisted)
	if text == "" || (!h.Manifest.Proposes && !h.Manifest.IsChecklist) {
		return nil
	}
	if h.Checklist != nil && h.Checklist.Count(listed.LeftOut) > 0 {
		text += "# The faults that were left out are tried then, and may need entries too. In a fault's name, * stands for any text."
	}
	return strings.Split("\n"+strings.TrimSpace(text), "\n")
}
