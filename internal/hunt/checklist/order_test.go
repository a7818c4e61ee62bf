package checklist_test

import (
	"testing"

	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/checklist/checklisttest"
)

func TestOrder_LetsNoFaultMendOrExcuseAnother(t *testing.T) {
	d := checklisttest.Drawer(t)
	order := checklist.NewOrder(d.System, shopList(d))
	of := func(kind checklist.Kind, service string) checklist.Item {
		return checklist.Item{Kind: kind, Service: service}
	}
	lost, api, db := of(checklist.LostReply, ""), of(checklist.Kill, "api"), of(checklist.Kill, "db")
	migration, power := of(checklist.Migration, "api"), of(checklist.Power, "db")
	for name, c := range map[string]struct {
		earlier, later checklist.Item
		want           bool
	}{
		"two requests":                  {lost, lost, true},
		"a request after a restart":     {api, lost, true},
		"a restart after a request":     {lost, api, false},
		"a callee after its caller":     {api, db, true},
		"a caller after its callee":     {db, api, false},
		"two crashes of one service":    {api, of(checklist.Crash, "api"), true},
		"a restart after a start alone": {of(checklist.StartAlone, "api"), api, false},
		"a restart after a first start": {migration, api, true},
		"a second first start":          {migration, migration, false},
		"an instrument":                 {api, power, false},
		"a dead connection":             {lost, of(checklist.Dead, ""), false},
		"a fault for one client":        {lost, checklist.Item{Kind: checklist.LostReply, NeedsOneClient: true}, false},
	} {
		if order.MayFollow(c.earlier, c.later) != c.want {
			t.Errorf("%s: want %v", name, c.want)
		}
	}
	urgent := []checklist.Item{migration, lost, api, of(checklist.Restart, "pay"), db, power, of(checklist.Dead, "")}
	for n, later := range urgent[1:] {
		if order.Compare(urgent[n], later) >= 0 {
			t.Errorf("item %d does not come before the next", n)
		}
	}
}
