package draw_test

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/draw"
	"whitewater/internal/network/request"
	"whitewater/internal/system"
)

func TestAims_LeaveOutWhatIsUnfair(t *testing.T) {
	first := func(a draw.Aim) bool { return a.FirstStart }
	killsDB := func(a draw.Aim) bool { return a.To == "db" && a.Then == request.KillCallee }
	for name, c := range map[string]struct {
		service string
		change  func(*system.Role)
		unfair  func(draw.Aim) bool
	}{
		"a spared start":  {"migrate", func(r *system.Role) { r.Spared = true }, first},
		"an init command": {"migrate", func(r *system.Role) { r.Init = []system.Init{{}} }, first},
		"a called job":    {"db", func(r *system.Role) { r.Once = true }, killsDB},
		"a shared stack":  {"api", func(r *system.Role) { r.Networks = []system.Attachment{{Service: "db"}} }, killsDB},
	} {
		d := draw.Drawer{System: orders(t)}
		before := slices.ContainsFunc(orderAims(d), c.unfair)
		c.change(&d.System.Roles[slices.Index(d.System.Roles.Names(), c.service)])
		if after := slices.ContainsFunc(orderAims(d), c.unfair); !before || after {
			t.Errorf("%s: an aim without it: %v; with it: %v", name, before, after)
		}
	}
}

func TestAims_KeepAMajorityThatIsNeeded(t *testing.T) {
	d := draw.Drawer{System: orders(t)}
	d.System.NeedsMajority = true
	if aims := orderAims(d); len(aims) != 1 || aims[0].From != "clients" {
		t.Error(aims)
	}
}
