package hunt

import (
	"context"
	"slices"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/command/lab"
	"whitewater/internal/launch/labnode"
)

// huntInLab hunts in the Raft that --lab names.
func (f *Command) huntInLab(ctx context.Context, o campaign.Options) (verdict check.Verdict, err error) {
	o.Repertoire.Unfair = unfairToLabs()
	err = lab.WithBuilt(ctx, f.Lab, func(built *labnode.Lab) (err error) {
		f.built = built
		verdict, err = f.hunt(ctx, o, built.System, lab.Spelled(f.Lab))
		return err
	})
	return verdict, err
}

// unfairToLabs returns [repertoire.Repertoire.Unfair] for a lab. The course's tests crash servers, disconnect them, and lose, delay and reorder
// their messages. A solution may rely on all else, such as its persister, its clock, and a network that delivers no message twice.
func unfairToLabs() map[string]string {
	fair := []string{"kill", "partition", "drop", "delay", "reorder"}
	unfair := map[string]string{}
	for _, kind := range repertoire.Kinds() {
		if !slices.Contains(fair, kind) {
			unfair[kind] = "the lab's rules have no such fault"
		}
	}
	return unfair
}
