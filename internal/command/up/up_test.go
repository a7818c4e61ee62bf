package up

import (
	"errors"
	"strings"
	"testing"
)

func TestPortTaken_NamesTheClusterByHand(t *testing.T) {
	for _, said := range []string{
		"listen tcp 127.0.0.1:7101: bind: address already in use (give another address with --listen)",
		"raftnode: --rpc-listen 127.0.0.1:7101 cannot be used, because the port is in use: stop the other process; on standard output: settings id=n1",
	} {
		got := portTaken(errors.New(said)).Error()
		hasAdvice := strings.Contains(got, "127.0.0.1:7101") && strings.Contains(got, "by hand") && strings.Contains(got, "--free-ports")
		hasNoise := strings.Contains(got, "with --listen") || strings.Contains(got, "settings")
		if !hasAdvice || hasNoise {
			t.Errorf("%q became %q", said, got)
		}
	}
}
