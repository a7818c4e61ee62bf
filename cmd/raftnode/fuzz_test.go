package main

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

// FuzzLoad sets two flags to any values. Each problem names a flag, and the printed value of a flag means the same as the given one.
func FuzzLoad(f *testing.F) {
	var names []string
	visitSettings(defaults().flagSet(), func(name, _ string) { names = append(names, name) })
	for i := range uint8(len(names)) {
		for _, text := range []string{"1", "64KiB", "1.5s", "false", "n1", "[::1]:7102", "n1=127.0.0.1:0,n2=a:1"} {
			f.Add(i, text, uint8(0), "n1")
		}
	}
	f.Fuzz(func(t *testing.T, first uint8, firstValue string, second uint8, secondValue string) {
		c, flags, err := load([]string{
			"--id=n1", "--peers=n1=127.0.0.1:7101,n2=127.0.0.1:7102",
			"--" + names[int(first)%len(names)] + "=" + firstValue,
			"--" + names[int(second)%len(names)] + "=" + secondValue,
			"--insecure", // otherwise load asks DNS for the hosts that the fuzzer invents
		}, nil)
		if err != nil {
			if !strings.HasPrefix(err.Error(), "--") {
				t.Fatalf("the error names no flag: %v", err)
			}
			return
		}
		var printed []string
		flags.VisitAll(func(flag *pflag.Flag) {
			if c.sources[flag.Name] == "flag" {
				printed = append(printed, "--"+flag.Name+"="+flag.Value.String())
			}
		})
		if _, again, err := load(printed, nil); err != nil || summary(again) != summary(flags) {
			t.Fatalf("%s\nwas read as\n%s\n%v", summary(flags), summary(again), err)
		}
	})
}
