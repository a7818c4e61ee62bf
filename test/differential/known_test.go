package differential

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// difference is a fact that has another value under the harness than under Docker.
type difference struct {
	fact, subject   string
	docker, harness string // as the services report them
}

func known() []difference {
	return []difference{
		{"default-host-name", "the host name without `hostname`", "the id of the container", "the name of the service"},
		{"devices-in-two-networks", "the devices of a service in two networks", "eth0 eth1 lo", "eth0 lo"},
		{"devices-without-network", "the devices with `network_mode: none`", "lo", "eth0 lo"},
		{"mtu", "the MTU", "1500", "8000"},
		{"sidecar-after-restart", "a service with `network_mode: service:db`, when `db` restarts", "loses its network", "stays connected"},
		{"parent-with-init", "the id of the main process's parent with `init: true`", "1", "0"},
		{"root-makes-devices", "`mknod` of a device, as root", "allowed", "forbidden"},
		{"programs-in-memory", "running a program from a `tmpfs`", "forbidden", "allowed"},
		{"usual-shared-memory", "the size of `/dev/shm` without `shm_size`", "64 MiB", "larger"},
		{"cgroup-limits", "limits that need a cgroup, such as `pids_limit`", "applied", "ignored"},
		{"other-sysctls", "`sysctls` other than [those of TCP](#sysctls)", "applied", "ignored"},
	}
}

func TestKnown_AreThoseOfTheManual(t *testing.T) {
	const page = "../../docs/reference/docker.md"
	var all []string
	for _, project := range projects(t) {
		all = append(all, factNames(t, project)...)
	}
	table := "| what | under Docker | under the harness |\n| --- | --- | --- |\n"
	for _, d := range known() {
		if table += fmt.Sprintf("| %s | %s | %s |\n", d.subject, d.docker, d.harness); !slices.Contains(all, d.fact) {
			t.Errorf("no service reports %s", d.fact)
		}
	}
	if !strings.Contains(read(t, page), "\n\n"+table+"\n") {
		t.Errorf("%s must have this table:\n%s", page, table)
	}
}
