package app

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

// usedLinks has the pairs of services between which a request was seen. Any goroutine may use it.
type usedLinks struct{ seen sync.Map }

func (l *usedLinks) add(r request.Record) { l.seen.Store([2]string{r.From, r.To}, true) }

func (l *usedLinks) has(a, b string) bool {
	_, there := l.seen.Load([2]string{a, b})
	_, back := l.seen.Load([2]string{b, a})
	return there || back
}

// tryLostRequests shows what a test says if its connection is reset or closed. An outage refuses connections before any request is sent.
func (e *experiments) tryLostRequests(ctx context.Context) error {
	if !e.on.Stage.System.Has(system.Packets) || len(e.writes) == 0 {
		return nil
	}
	for _, action := range []request.Action{request.Lose, request.Close} {
		end := e.announce(fmt.Sprintf("a request with `%s`", action), 1)
		waiting, stop := context.WithCancel(ctx)
		var trap sync.WaitGroup
		trap.Go(func() { // if it misses, the try passes, and explains nothing
			_ = e.begin(waiting, &fault.Request{From: selector.Of(selector.Clients), Name: e.writes[0].Name, Then: action})
		})
		_ = sleep.For(ctx, headStart)
		x, _ := e.Suite.ExperimentWithSuite(ctx)
		stop()
		trap.Wait()
		end()
		e.study.Lost = append(e.study.Lost, x.Seen)
		if err := e.EndFaults(ctx); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// tryCuts runs the suite while one link after the other is cut. Links without requests are tried for a limited time only. They may carry
// a stream that began earlier, as to a replica.
func (e *experiments) tryCuts(ctx context.Context) error {
	used, unused := e.cuts()
	var deadline time.Time
	for i, cut := range append(used, unused...) {
		if i == len(used) {
			deadline = time.Now().Add(extraTime)
		}
		if i >= len(used) && time.Until(deadline) < e.Suite.SuiteTime() {
			break
		}
		end := e.announce(fmt.Sprintf("cut %d (%s), and a pass after it", i+1, strings.ReplaceAll(cut.String(), " | ", " from ")), 2)
		try, err := e.tryUnder(ctx, cut)
		end()
		e.study.Cut = append(e.study.Cut, try)
		if err != nil {
			return err
		}
	}
	return nil
}

// cuts returns a partition for each pair of services, and one among the nodes of each service.
func (e *experiments) cuts() (used, unused []*fault.Partition) {
	sys := e.on.Stage.System
	services := e.runningServices()
	roleOf := map[string]string{}
	for _, role := range sys.Roles {
		for _, node := range role.NodeNames() {
			roleOf[node] = role.Name
		}
	}
	for i, nodes := range services {
		for _, others := range services[:i] {
			cut := &fault.Partition{Groups: []selector.Selector{selector.Of(others...), selector.Of(nodes...)}, Mode: chaos.ModeRefuse}
			if e.links.has(roleOf[nodes[0]], roleOf[others[0]]) {
				used = append(used, cut)
			} else {
				unused = append(unused, cut)
			}
		}
		if len(nodes) < 2 || !sys.Has(system.Peers) {
			continue
		}
		apart := &fault.Partition{Mode: chaos.ModeRefuse}
		for _, node := range nodes {
			apart.Groups = append(apart.Groups, selector.Of(node))
		}
		if e.links.has(roleOf[nodes[0]], roleOf[nodes[0]]) {
			used = append(used, apart)
		} else {
			unused = append(unused, apart)
		}
	}
	return used, unused
}
