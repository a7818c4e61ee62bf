package app

import (
	"context"
	"fmt"
	"strings"
	"sync"

	"whitewater/internal/base/sleep"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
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
	left := []*fault.Request{
		{From: selector.Of(selector.Clients), Name: e.writes[0].Name, Then: request.Lose},
		{From: selector.Of(selector.Clients), Name: e.writes[0].Name, Then: request.Close},
	}
	together := 1
	if e.isLong {
		together = len(left)
		left[1].Name = e.writes[len(e.writes)/2].Name
	}
	for len(left) > 0 {
		hits := e.tryTraps(ctx, left[:min(together, len(left))])
		if err := e.EndFaults(ctx); err != nil {
			return err
		}
		left = left[max(1, hits):] // a suite may end with its first failure
	}
	return ctx.Err()
}

// tryTraps runs the suite once, while faults wait for a request, one after the other. It returns how many have hit one.
func (e *experiments) tryTraps(ctx context.Context, traps []*fault.Request) (hits int) {
	defer e.announce(fmt.Sprintf("a request with `%s`", traps[0].Then), 1)()
	waiting, stop := context.WithCancel(ctx)
	var trapping sync.WaitGroup
	trapping.Go(func() { // if they miss, the try passes, and explains nothing
		for hits < len(traps) && e.begin(waiting, traps[hits]) == nil && waiting.Err() == nil {
			hits++
		}
	})
	_ = sleep.For(ctx, headStart)
	x, _ := e.Suite.ExperimentWithSuite(ctx)
	stop()
	trapping.Wait()
	e.study.Lost = append(e.study.Lost, x.Seen)
	return hits
}

func (e *experiments) outageOf(cut *fault.Partition) outage {
	return outage{"a cut (" + strings.ReplaceAll(cut.String(), " | ", " from ") + ")", []stage.Fault{cut}, &e.study.Cut}
}

// cuts returns one for each pair of services, and one among the nodes of each service.
func (e *experiments) cuts() (used, unused []outage) {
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
				used = append(used, e.outageOf(cut))
			} else {
				unused = append(unused, e.outageOf(cut))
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
			used = append(used, e.outageOf(apart))
		} else {
			unused = append(unused, e.outageOf(apart))
		}
	}
	return used, unused
}
