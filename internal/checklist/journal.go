package checklist

import (
	"cmp"

	"whitewater/internal/base/phrase"
	"whitewater/internal/base/secret"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
)

// journal writes the driver's decisions into the list's folder, without the system's secrets.
type journal struct {
	folder *campaignfolder.Folder
	hider  secret.Hider
	err    error // the first write that has failed; the driver cannot take an error, so saving the list reports it
}

func newJournal(c *campaign.Campaign) *journal {
	return &journal{folder: c.Folder, hider: secret.New(c.Repertoire.System.Secrets)}
}

func (j *journal) add(d listed.Decision) {
	for _, text := range []*string{&d.Fault, &d.Site.Request, &d.Site.Call, &d.Test, &d.Reason, &d.Seen} {
		*text = j.hider.Hide(*text)
	}
	d.Seen = phrase.Cut(d.Seen, campaign.MaxSummary)
	j.err = cmp.Or(j.err, j.folder.AddDecision(d))
}
