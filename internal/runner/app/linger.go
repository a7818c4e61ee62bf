package app

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/network"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// SuiteRound returns a time in which the suite makes each of its requests; 0 without a suite.
func (c *Commands) SuiteRound() time.Duration {
	if c == nil {
		return 0
	}
	return c.SuiteTime() * 3 / 2
}

// IsSuiteTheLoad reports whether a suite is repeated now.
func (c *Commands) IsSuiteTheLoad() bool { return c.SuiteRound() > 0 && !c.IsPaused() }

// MeetSuite lets faults last until the suite has made a request, and until those of links have hit something. A suite makes none for
// seconds while it starts. One that has run once without a hit does not use those links.
func (c *Commands) MeetSuite(ctx context.Context, faults []*stage.Entry) error {
	const pause = 20 * time.Millisecond
	if !c.IsSuiteTheLoad() || !c.on.Stage.System.Has(system.Packets) || c.Served() == 0 {
		return nil
	}
	defer c.on.Doing.Wait("the suite to meet the fault", c.SuiteRound())()
	longest := int64(c.SuiteRound())
	for len(faults) > 0 {
		hits, err := c.on.Stage.Cluster.Network().Hits(ctx)
		if err != nil {
			return err
		}
		faults = slices.DeleteFunc(faults, func(e *stage.Entry) bool { return record.Monotonic()-e.From > longest || c.hasMetSuite(e, hits) })
		if len(faults) > 0 && sleep.For(ctx, pause) != nil {
			return ctx.Err()
		}
	}
	return nil
}

func (c *Commands) hasMetSuite(e *stage.Entry, hits network.Hits) bool {
	lacksHits := len(e.Affected) > 0 && hits.Of(e.OnLinks)-e.Baseline < e.MinEffect[stage.EffectHits]
	return e.Request != nil || (!lacksHits && c.HasSuiteCalled(e.From))
}
