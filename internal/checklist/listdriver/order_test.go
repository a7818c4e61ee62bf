package listdriver

import (
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/network/request"
)

func TestOrder_LetsNoFaultMendOrExcuseAnother(t *testing.T) {
	d := checklisttest.Repertoire(t)
	order := NewOrder(d.System, itemsOf(optionsOf(t), checklisttest.Shop()...))
	of := func(kind listed.Kind, service string) listed.Fault {
		return listed.Fault{Kind: kind, Service: service}
	}
	lost, api, db := of(listed.LostReply, ""), of(listed.Kill, "api"), of(listed.Kill, "db")
	migration, power := of(listed.Migration, "api"), of(listed.Power, "db")
	for name, c := range map[string]struct {
		earlier, later listed.Fault
		want           bool
	}{
		"two requests":                  {lost, lost, true},
		"a request after a restart":     {api, lost, true},
		"a restart after a request":     {lost, api, false},
		"a callee after its caller":     {api, db, true},
		"a caller after its callee":     {db, api, false},
		"two crashes of one service":    {api, of(listed.Crash, "api"), true},
		"a restart after a start alone": {of(listed.StartAlone, "api"), api, false},
		"a restart after a first start": {migration, api, true},
		"a second first start":          {migration, migration, false},
		"an instrument":                 {api, power, false},
		"a dead connection":             {lost, of(listed.Dead, ""), false},
		"a fault for one client":        {lost, listed.Fault{Kind: listed.LostReply, NeedsOneClient: true}, false},
	} {
		if order.MayFollow(c.earlier, c.later) != c.want {
			t.Errorf("%s: want %v", name, c.want)
		}
	}
	fixture := listed.Fault{Kind: listed.LostReply, IsAtFixture: true}
	onLink := func(a request.Action) listed.Fault {
		return listed.Fault{Kind: listed.OnLink, Aim: request.Aim{Then: a}, Sites: []listed.Site{{Times: 1}}}
	}
	urgent := []listed.Fault{migration, lost, onLink(request.Abort), onLink(request.Refuse), onLink(request.CutReply), api}
	urgent = append(urgent, of(listed.Restart, "pay"), db, power, of(listed.Dead, ""), of(listed.Forgotten, ""), fixture)
	for n, later := range urgent[1:] {
		if order.Compare(urgent[n], later) >= 0 {
			t.Errorf("item %d does not come before the next", n)
		}
	}
}
