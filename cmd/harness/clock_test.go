package main

import (
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/cluster"
)

func TestClocks(t *testing.T) {
	if err := cluster.OwnClocksError(); err != nil {
		t.Skip(err)
	}
	cmdtest.UseBin(t)
	testscript.Run(t, testscript.Params{Dir: "testdata/clocks", Cmds: map[string]func(*testscript.TestScript, bool, []string){"exits": exits}})
}
