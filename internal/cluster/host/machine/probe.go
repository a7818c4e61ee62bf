package machine

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"whitewater/internal/base/reexec"
)

// Feature is something that a kernel must allow for machines.
type Feature string

// The features. Each needs UserNamespaces.
const (
	UserNamespaces    Feature = "user namespaces"
	NetworkNamespaces Feature = "network namespaces"
	ProcessNamespaces Feature = "process namespaces"
	PacketSockets     Feature = "packet sockets"
	Veth              Feature = "veth devices"
	Machines          Feature = "machines" // all of the above together
)

var errNoMain = errors.New("this program does not call scenario.Main or harnesstest.Main first")

// Probe uses a feature in a child process, and returns why that failed. Asking the kernel would not do: Ubuntu's AppArmor lets a user
// namespace be made, and then denies every capability in it.
func Probe(f Feature) error {
	if !reexec.Knows(probeName) {
		return errNoMain
	}
	return probe(f)
}

// Remedy says how a feature that Probe found missing can be allowed.
func Remedy(f Feature) string {
	program, _ := os.Executable() // it is only named in a text
	return remedy(f, program, func(path string) (string, bool) {
		text, err := os.ReadFile(path)
		return strings.TrimSpace(string(text)), err == nil
	})
}

const appArmorRemedy = `AppArmor restricts user namespaces. Allow them for this program:
  sudo tee /etc/apparmor.d/whitewater <<'END'
abi <abi/4.0>,
profile whitewater %q flags=(unconfined) { userns, }
END
  sudo apparmor_parser -r /etc/apparmor.d/whitewater
or for all programs, as on a CI machine: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`

func remedy(f Feature, program string, read func(path string) (string, bool)) string {
	has := func(setting, value string) bool {
		text, _ := read("/proc/sys/" + strings.ReplaceAll(setting, ".", "/"))
		return text == value
	}
	for _, kind := range []string{"user", "net", "pid", "mnt", "uts", "ipc"} {
		if setting := "user.max_" + kind + "_namespaces"; has(setting, "0") {
			return "sudo sysctl " + setting + "=10000"
		}
	}
	_, docker := read("/.dockerenv")
	_, podman := read("/run/.containerenv")
	switch {
	case has("kernel.unprivileged_userns_clone", "0"):
		return "sudo sysctl kernel.unprivileged_userns_clone=1"
	case f == Veth:
		return "sudo modprobe veth, on the host if this is a container"
	case f == PacketSockets:
		return "sudo modprobe af_packet, on the host if this is a container"
	case docker || podman:
		return "start the container with --security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined"
	case has("kernel.apparmor_restrict_unprivileged_userns", "1"):
		return fmt.Sprintf(appArmorRemedy, program)
	}
	return "run the harness on Linux, outside any sandbox that forbids " + string(f)
}
