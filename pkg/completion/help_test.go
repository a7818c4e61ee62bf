package completion

import (
	"testing"

	"github.com/spf13/pflag"
)

func TestFlagHelp(t *testing.T) {
	flags := pflag.NewFlagSet("x", pflag.ContinueOnError)
	flags.SortFlags = false
	sync := flags.Bool("sync", true, "wait")
	first := flags.BoolP("first", "f", false, "end early")
	flags.Int("n", 0, "nodes")
	const want = "      --sync    wait (default true)\n  -f, --first   end early\n      --n int   nodes\n"
	if got := FlagHelp(flags, 80); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	if err := flags.Parse([]string{"--sync=false", "--first"}); err != nil || *sync || !*first {
		t.Errorf("sync %v, first %v, error %v", *sync, *first, err)
	}
}
