package version

import (
	"runtime/debug"
	"testing"
)

func TestFrom(t *testing.T) {
	stamps := []debug.BuildSetting{{Key: "vcs", Value: "git"}, {Key: "vcs.revision", Value: "0123abcd"}, {Key: "vcs.modified", Value: "false"}}
	for want, info := range map[string]*debug.BuildInfo{
		"unknown, revision unknown": nil,
		"(devel), revision unknown": {Main: debug.Module{Version: "(devel)"}},
		"v1.2.3, revision 0123abcd": {Main: debug.Module{Version: "v1.2.3"}, Settings: stamps},
	} {
		if got := from("", info).String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		if got := from("v2.0.0 4567", info).String(); got != "v2.0.0, revision 4567" {
			t.Errorf("with the linker's stamp: got %q", got)
		}
	}
}
