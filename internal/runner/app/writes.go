package app

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"slices"
	"strconv"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/writelog"
	"whitewater/internal/network/web"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// rereadTimeout is the time limit of one GET that the harness repeats.
const rereadTimeout = 5 * time.Second

// RecordWrites stores what has become of the writes of the test commands. It must come after the last checks of a round, and the
// requests which it repeats must not be recorded. "loadBegan" is when the commands began.
func RecordWrites(ctx context.Context, s *stage.Stage, tracker *writelog.Tracker, loadBegan int64, recovered bool) {
	calm, faults := calmTimes(s.Ledger.Faults(), loadBegan)
	if len(faults) == 0 {
		return
	}
	slices.Reverse(faults) // only some resources are read again, and no checkpoint has looked at those of the last faults
	seen := tracker.Record(calm)
	if recovered {
		get := func(ctx context.Context, one writelog.Get) (int, []byte) { return repeatGet(ctx, s.Cluster, one) }
		seen.Resources = tracker.Reread(ctx, writelog.Reader{Get: get, Now: record.Monotonic, Sleep: sleep.For}, calm, faults)
	}
	if err := s.Folder.WriteJSON(runfolder.WritesFile, seen); err != nil {
		s.Log.Warn("the writes are not recorded", "err", err)
	}
}

// calmTimes also returns when each fault began. It ignores the faults of the first start, which have met no write.
func calmTimes(all []check.Fault, loadBegan int64) (calm writelog.Calm, faults []int64) {
	for _, f := range all {
		if f.From >= loadBegan {
			faults = append(faults, f.From)
			calm.Before = min(cmp.Or(calm.Before, f.From), f.From)
			calm.After = max(calm.After, f.End())
		}
	}
	return calm, faults
}

// repeatGet sends a request from the machine of the clients to the node that first got it. It follows no redirect. It logs no error,
// because that would quote the target.
func repeatGet(ctx context.Context, c *cluster.Cluster, get writelog.Get) (status int, body []byte) {
	ctx, cancel := context.WithTimeout(ctx, rereadTimeout)
	defer cancel()
	if !slices.Contains(c.Nodes(), get.Node) {
		return 0, nil
	}
	address := net.JoinHostPort(c.Host(get.Node).Place().Host, strconv.Itoa(int(get.Port)))
	again, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+get.Target, nil)
	if err != nil {
		return 0, nil
	}
	again.Host = get.Host
	again.Header = get.Header
	transport := web.Transport(nil)
	transport.DisableKeepAlives = true
	transport.DialContext = c.Network().Entrance().DialContext
	reply, err := transport.RoundTrip(again)
	if err != nil {
		return 0, nil
	}
	body, err = web.Read(reply, web.MaxBodyBytes)
	if err != nil {
		return 0, nil
	}
	return reply.StatusCode, body
}
