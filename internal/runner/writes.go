package runner

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"slices"
	"strconv"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/writelog"
	"whitewater/internal/network/web"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// rereadTimeout is the time limit of one GET that the harness repeats.
const rereadTimeout = 5 * time.Second

// recordWrites stores what has become of the writes of the test commands. It must come after the last checks and after the recording of
// requests, so that the requests which it repeats can change neither.
func (r *run) recordWrites(ctx context.Context, recovered bool) {
	tracker := r.requests.Writes()
	if tracker == nil {
		return
	}
	calm, faults := r.calmTimes()
	if len(faults) == 0 {
		return
	}
	seen := tracker.Record(calm)
	if recovered {
		seen.Resources = tracker.Reread(ctx, writelog.Reader{Get: r.repeatGet, Now: record.Monotonic, Sleep: sleep.For}, calm, faults)
	}
	if err := r.record.Folder.WriteJSON(runfolder.WritesFile, seen); err != nil {
		r.stage.Log.Warn("the writes are not recorded", "err", err)
	}
}

// calmTimes also returns when each fault began. It ignores the faults of the first start, which have met no write.
func (r *run) calmTimes() (calm writelog.Calm, faults []int64) {
	var loadBegan int64
	r.record.Update(r.stage.Cluster, func(s *runfolder.State) { loadBegan = s.Start })
	for _, f := range r.stage.Ledger.Faults() {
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
func (r *run) repeatGet(ctx context.Context, get writelog.Get) (status int, body []byte) {
	ctx, cancel := context.WithTimeout(ctx, rereadTimeout)
	defer cancel()
	c := r.stage.Cluster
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
