package launch

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/internal/system"
)

func TestArgsAndSettings_ReachTheSameServices(t *testing.T) {
	const votes = `status: [{url: "http://x", leader: leads}]`
	for _, c := range []struct{ keys, service, want string }{
		{"command: [x], roles: {a: {}, b: {command: [y]}}", "", "<a>"},
		{"command: [x], roles: {a: {}, b: {command: [y]}}", "b", "<b>"},
		{"roles: {a: {command: [x]}, b: &v {command: [y], " + votes + "}, c: *v}", "", "<bc>"},
		{"roles: {a: {command: [x, -a]}, b: {command: [x, -b]}, c: {command: [y], once: true}}", "", "<ab>"},
		{"roles: {a: {command: [x]}, b: {command: [y]}}", "", "name a service"},
		{"roles: {a: {command: [x]}}", "b", "unknown service"},
		{"roles: {a: {command: [sh, -c, x]}}", "a", "would drop"},
	} {
		parse := func(more string) (*system.System, error) {
			return system.Parse("s.yaml", []byte("{name: s, tests: ., "+c.keys+more+"}"))
		}
		changed := func(sys *system.System, env string) (names string) {
			for i, r := range sys.Roles {
				if strings.Contains(fmt.Sprint(sys.Of(i).Command, r.Args), "--new") && r.Env["V"] == env {
					names += r.Name
				}
			}
			return "<" + names + ">"
		}
		sys, err := parse("")
		if err != nil {
			t.Fatal(err)
		}
		err = Variant{Args: []string{"--new"}, Services: strings.Fields(c.service)}.Apply(sys)
		if got := fmt.Sprint(changed(sys, ""), err); !strings.Contains(got, c.want) {
			t.Errorf("--arg with %+v: %s", c, got)
		}
		sys, err = parse(", vary: {new: {args: [--new], env: {V: v}, service: [" + c.service + "]}}")
		if err != nil && !strings.Contains(err.Error(), c.want) || err == nil && changed(sys.Varied([]string{"new"}), "v")+changed(sys, "v") != c.want+"<>" {
			t.Errorf("vary with %+v: %v, %+v", c, err, sys)
		}
	}
}
