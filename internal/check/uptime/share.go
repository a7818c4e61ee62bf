package uptime

import (
	"fmt"
	"math"
)

// share counts the outcomes of some requests.
type share struct {
	of                        string // as in "requests during the faults"
	all, failed, unclear      int
	firstFailed, firstUnclear Request
}

func (s share) String() string {
	return fmt.Sprintf("%d of %d %s succeeded", s.all-s.failed-s.unclear, s.all, s.of)
}

// fewestRequests returns how many requests a pass needs: 99 % cannot be shown with fewer than 100.
func fewestRequests(least float64) int {
	const always = 10
	if least == 1 {
		return always
	}
	return max(always, int(math.Round(1/(1-least))))
}

func (x *examination) count(of string, requests []Request) share {
	s := share{of: of, all: len(requests)}
	for _, q := range requests {
		switch {
		case q.Outcome == Unclear:
			s.unclear++
			if s.unclear == 1 {
				s.firstUnclear = q
			}
		case x.hasFailed(q):
			s.failed++
			if s.failed == 1 || q.Ended < s.firstFailed.Ended {
				s.firstFailed = q
			}
		}
	}
	return s
}

func (x *examination) hasFailed(q Request) bool {
	if q.Outcome == Failed {
		return x.Host == nil || !x.Host.WasBusy(q.Sent, q.Ended)
	}
	return x.limits.Latency > 0 && x.exceeds(q.Sent, q.Ended, x.limits.Latency)
}

// judgeShares reports the first share that is too low. Unclear requests matter only if they could change the verdict.
func (x *examination) judgeShares(shares []share) {
	for _, s := range shares {
		tooMany := func(bad int) bool { return bad > 0 && float64(s.all-bad)/float64(s.all) < x.limits.Share }
		if tooMany(s.failed) {
			q := s.firstFailed
			if q.Outcome == Served {
				q.How = fmt.Sprintf("took %v, more than %v", rounded(q.took()), x.limits.Latency)
			}
			x.result.FailAs(KindErrors, q.Ended, "", "%d of %d %s failed, but %.6g %% must succeed; the first: %s %s",
				s.failed, s.all, s.of, 100*x.limits.Share, q.Name, q.How)
			return
		}
		mayHideOutage := s.unclear > 0 && x.limits.Outage > 0
		if mayHideOutage || tooMany(s.failed+s.unclear) {
			x.result.Unknown("%d of %d %s may have failed: %s %s", s.unclear, s.all, s.of, s.firstUnclear.Name, s.firstUnclear.How)
		}
	}
}
