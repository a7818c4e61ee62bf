package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestMilestones_KeepTheFirstAge(t *testing.T) {
	c := command{dir: t.TempDir()}
	log := c.path("hunt/work/1/harness.log")
	if err := os.MkdirAll(filepath.Dir(log), 0o755); err != nil {
		t.Fatal(err)
	}
	var m milestones
	text := ""
	for i, line := range []string{"msg=phase phase=start", "msg=phase phase=await-1", `msg="fault begins"`, `msg="fault begins"`} {
		text += line + "\n"
		if err := os.WriteFile(log, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		m.look(c, time.Duration(1+i))
	}
	if m != (milestones{started: 2, struck: 3}) {
		t.Errorf("%+v", m)
	}
}
