package machine

import (
	"errors"
	"strings"
	"testing"
)

// Without Main, the child would run the tests again.
func TestProbe_NeedsMain(t *testing.T) {
	if err := Probe(Machines); !errors.Is(err, errNoMain) {
		t.Errorf("got %v", err)
	}
}

func TestRemedy_FitsTheCause(t *testing.T) {
	const appArmor = "/proc/sys/kernel/apparmor_restrict_unprivileged_userns"
	for _, c := range []struct {
		feature Feature
		files   map[string]string
		want    string
	}{
		{UserNamespaces, map[string]string{appArmor: "1"}, `profile whitewater "/my bin/harness" flags=(unconfined) { userns, }`},
		{UserNamespaces, map[string]string{appArmor: "1", "/.dockerenv": ""}, "seccomp=unconfined"},
		{UserNamespaces, map[string]string{appArmor: "0"}, "outside any sandbox"},
		{UserNamespaces, map[string]string{"/proc/sys/kernel/unprivileged_userns_clone": "0"}, "unprivileged_userns_clone=1"},
		{NetworkNamespaces, map[string]string{"/proc/sys/user/max_net_namespaces": "0"}, "user.max_net_namespaces="},
		{Veth, map[string]string{appArmor: "1"}, "modprobe veth"},
	} {
		got := remedy(c.feature, "/my bin/harness", func(path string) (string, bool) {
			text, found := c.files[path]
			return text, found
		})
		if !strings.Contains(got, c.want) {
			t.Errorf("%s with %v: %s, want %s", c.feature, c.files, got, c.want)
		}
	}
}
