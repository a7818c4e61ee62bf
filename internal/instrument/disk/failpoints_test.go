//go:build linux && (amd64 || arm64)

package disk

import (
	"maps"
	"strings"
	"testing"
	"time"
)

func replaceFile() []string {
	return []string{"append f1 a", "sync f1", "append f1 b", "sync f1", "rename f1 g", "append g c"}
}

func awaitHit(t *testing.T, trap *Trap) *Hit {
	t.Helper()
	select {
	case <-trap.Done():
	case <-time.After(time.Minute):
		t.Fatal("the failpoint was not reached")
	}
	return trap.Disarm()
}

func TestPoints(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	d.Label("start")
	script(t, d, dir, replaceFile()...)
	want := map[Point]int{
		{"create", "f*", "start"}: 1, {"write", "f*", "start"}: 2, {"sync", "f*", "start"}: 2, {"rename", "g", "start"}: 1, {"write", "g", "start"}: 1,
	}
	if got := d.Points(); !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestArm_Freeze(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		at                Failpoint
		file, kill, power string // the only file, and its contents after each kind of crash
	}{
		{Failpoint{Call: "write", File: "f*", Nth: 2}, "f1", "a", "a"},
		{Failpoint{Call: "write", File: "f*", Nth: 2, After: true}, "f1", "ab", "a"},
		{Failpoint{Call: "sync", File: "f*", Nth: 2}, "f1", "ab", "a"},
		{Failpoint{Call: "sync", File: "f*", Nth: 2, After: true}, "f1", "ab", "ab"},
		{Failpoint{Call: "rename", File: "g"}, "f1", "ab", "ab"},
		{Failpoint{Call: "rename", File: "g", After: true}, "g", "ab", ""},
	} {
		d, dir := newDisk(t)
		other, _ := newDisk(t)
		trap := Arm(c.at, other, d)
		p := start(t, d, dir, replaceFile()...)
		if hit := awaitHit(t, trap); hit.Disk != 1 || hit.File != strings.Replace(c.at.File, "*", "1", 1) {
			t.Errorf("%+v: the hit is %+v", c.at, hit)
		}
		p.kill(t)
		trap.Release()
		if got := contents(t, dir); len(got) != 1 || got[c.file] != c.kill {
			t.Errorf("%+v: a kill leaves %q", c.at, got)
		}
		if loss, err := d.Lose(t.Context()); err != nil || contents(t, dir)[c.file] != c.power {
			t.Errorf("%+v: %+v (%v) leaves %q", c.at, loss, err, contents(t, dir))
		}
		if errs := script(t, d, dir, replaceFile()...); errs != "" {
			t.Errorf("%+v: the next program saw %s", c.at, errs)
		}
	}
}

func TestArm_Stall(t *testing.T) {
	t.Parallel()
	for at, held := range map[Failpoint]string{
		{Call: "write", File: "f*", Nth: 2, Then: Stall}:              "a",
		{Call: "write", File: "f*", Nth: 2, Then: Stall, After: true}: "ab",
		{Call: "sync", File: "f*", Then: Stall}:                       "a",
		{Call: "sync", File: "f*", Then: Stall, After: true}:          "a",
	} {
		d, dir := newDisk(t)
		trap := Arm(at, d)
		p := start(t, d, dir, replaceFile()...)
		awaitHit(t, trap)
		script(t, d, dir, "append other x") // takes some time, and is not held
		if got := contents(t, dir); got["f1"] != held {
			t.Errorf("%+v: the program has got to %q", at, got)
		}
		trap.Release()
		if errs := p.errors(t); errs != "" || contents(t, dir)["g"] != "abc" {
			t.Errorf("%+v: the program saw %q, and left %q", at, errs, contents(t, dir))
		}
		p.kill(t)
	}
}

func TestArm_Fail(t *testing.T) {
	t.Parallel()
	d, dir := newDisk(t)
	Arm(Failpoint{Call: "sync", File: "f", Nth: 2, Then: Fail}, d)
	Arm(Failpoint{Call: "remove", File: "f", Then: Fail}, d)
	if hit := Arm(Failpoint{Call: "write", File: "f", Then: Fail}, d).Disarm(); hit != nil {
		t.Errorf("a hit without a program: %+v", hit)
	}
	errs := script(t, d, dir, "append f a", "sync f", "overwrite f b", "sync f", "sync f", "remove f")
	if strings.Count(errs, "input/output error") != 2 || d.Failed() != 2 {
		t.Errorf("the program saw %q", errs)
	}
	if _, err := d.Lose(t.Context()); err != nil || strings.TrimRight(contents(t, dir)["f"], "\x00") != "a" {
		t.Errorf("after a failed sync, a power loss (%v) leaves %q", err, contents(t, dir))
	}
}
