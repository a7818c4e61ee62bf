package observer

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/base/sleep"
	"whitewater/internal/network/web"
)

// writes is the result of --write.
type writes struct {
	acknowledged int
	failed       int           // a redirect is no failure
	longestGap   time.Duration // without an acknowledged write
	firstErr     error
	lastErr      error // nil: the last write was acknowledged
}

// writeUntil overwrites a key until the time is over. If the last write has failed, it goes on for a while and tries each node again,
// because an election may be under way.
func writeUntil(ctx context.Context, c *client, nodes []node, key string, end time.Time) writes {
	var w writes
	lateTries := 0
	acknowledgedAt := time.Now()
	for turn := 0; ; {
		target := nodes[turn%len(nodes)]
		answer, err := c.send(context.WithoutCancel(ctx), http.MethodPut, target.url+"/v1/kv/"+url.PathEscape(key), strconv.Itoa(w.acknowledged))
		isRedirect := pointsElsewhere(answer)
		w.longestGap = max(w.longestGap, time.Since(acknowledgedAt))
		switch {
		case err != nil:
			w.lastErr = fmt.Errorf("%s did not answer (%s)", target.name, cause(err.Error()))
		case answer.Status == http.StatusOK:
			w.lastErr = nil
			w.acknowledged++
			acknowledgedAt = time.Now()
		case !isRedirect || w.lastErr == nil: // the leader's error tells more than a follower's redirect
			w.lastErr = fmt.Errorf("%s answered %d %s", target.name, answer.Status, phrase.Cut(string(bytes.TrimSpace(answer.Body)), phrase.MaxLine))
		}
		if w.lastErr != nil && !isRedirect {
			w.failed++
			w.firstErr = cmp.Or(w.firstErr, w.lastErr)
		}
		done := time.Now().After(end)
		if done {
			lateTries++
		}
		if w.lastErr != nil {
			turn++
			done = lateTries > len(nodes) && time.Since(end) > patience
		}
		if done || sleep.For(ctx, pollInterval) != nil {
			return w
		}
	}
}

// pointsElsewhere reports whether a node has only said that it does not lead. A lab's node says so without a redirect.
func pointsElsewhere(answer web.Answer) bool {
	var body struct{ Error string }
	isNotLeader := json.Unmarshal(answer.Body, &body) == nil && body.Error == "not_leader"
	return isNotLeader || answer.Status == http.StatusTemporaryRedirect
}
