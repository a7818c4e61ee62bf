package main

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// target is a system as the hunt gets it.
type target struct {
	name string
	args []string // the system file, and the flags that choose its program and promises

	program string // it must answer to --version; "": it comes with the harness
	version string // a part of that answer
	get     string // how to get the program

	repaired *target // the release or setting without the known bug, if there is one
}

// missingError says that the program of a target is not installed.
type missingError struct{ error }

// installed returns the first line that the program prints about its version.
func (t target) installed(ctx context.Context) (string, error) {
	if t.program == "" {
		return "", nil
	}
	path, err := exec.LookPath(t.program)
	if err != nil {
		return "", missingError{fmt.Errorf("%s is missing: %s", t.program, t.get)}
	}
	output, err := exec.CommandContext(ctx, path, "--version").Output()
	line, _, _ := strings.Cut(string(output), "\n")
	if err != nil {
		return "", fmt.Errorf("%s --version: %w", path, err)
	}
	if !strings.Contains(line, t.version) {
		return "", missingError{fmt.Errorf("%s is %q, not %s: %s", path, line, t.version, t.get)}
	}
	return line, nil
}

func (t target) repairedBy(repaired target) target {
	t.repaired = &repaired
	return t
}

// pastOtherBugs lets the hunt go on past bugs of etcd that are not among those of the row known: docs/project/found.md.
func (t target) pastOtherBugs() target {
	t.args = slices.Concat(t.args, []string{"--known=after a crash in the first start", "--known=nil pointer dereference|unexpected error during txn|failed to find local ID"})
	return t
}

// built returns a target whose program is one of make found-programs.
func built(o options, name, version, system string) target {
	program := filepath.Join(o.programs, name)
	if !strings.Contains(program, "/") {
		program = "./" + program
	}
	return target{name: name, args: []string{system, "--program=" + program}, program: program, version: version, get: "make found-programs"}
}

const natsFile = "found/nats/sync-always.yaml" // with the default settings, every release loses writes in a power loss

func currentEtcd(o options) target { return built(o, "etcd-current", "", "etcd") }

func currentPostgres() target {
	return target{
		name: "postgres-current", args: []string{"found/postgres/single.yaml", "--workload=list-append"},
		program: "postgres", get: "micromamba create -p ~/pg -c conda-forge postgresql, and put ~/pg/bin into PATH",
	}
}

func knownBugs(o options) []target {
	etcd := currentEtcd(o).pastOtherBugs()
	oldEtcd := func(t target) target { return t.pastOtherBugs().repairedBy(etcd) }
	debianEtcd := target{name: "etcd-3.4.23", args: []string{"etcd"}, program: "etcd", version: "3.4.23", get: "apt-get install etcd-server, on Debian 12"}
	postgres := target{
		name: "postgres-12.3", args: append(currentPostgres().args, "--nodes-bin="+o.oldPostgres),
		program: o.oldPostgres + "/postgres", version: "12.3",
		get: "micromamba create -p ~/pg12 -c conda-forge postgresql=12.3, and name ~/pg12/bin with --old-postgres, or with OLD for make",
	}
	mariadb := target{
		name:    "mariadb-10.11",
		args:    []string{"mariadb", "--workload=list-append", "--client=isolation=repeatable-read", "--promises=snapshot-isolation"},
		program: "/usr/sbin/mariadbd", version: "10.11", get: "apt-get install mariadb-server, on Debian 12",
	}
	strict, galera := mariadb, mariadb
	strict.name, strict.args = "mariadb-snapshot-isolation", slices.Concat(mariadb.args, []string{"--arg=--innodb-snapshot-isolation=ON"})
	galera.name, galera.args = "galera-10.11", []string{"found/galera/galera.yaml"}
	return []target{
		oldEtcd(built(o, "etcd-3.5.2", "3.5.2", "etcd")),
		oldEtcd(built(o, "etcd-3.5.4", "3.5.4", "etcd")),
		oldEtcd(built(o, "etcd-3.5.5", "3.5.5", "etcd")),
		oldEtcd(debianEtcd),
		built(o, "nats-2.10.22", "2.10.22", natsFile).repairedBy(built(o, "nats-2.10.23", "2.10.23", natsFile)),
		built(o, "nats-2.12.1", "2.12.1", "found/nats/five.yaml"),
		built(o, "hashicorp-raft", "1.7.3", "found/hashicorp-raft/store.yaml"),
		postgres.repairedBy(currentPostgres()),
		mariadb.repairedBy(strict),
		galera,
	}
}

func soundSystems(o options) []target {
	return []target{{name: "raftnode", args: []string{"raftnode"}}, currentEtcd(o)}
}

func currentReleases(o options) []target {
	return []target{built(o, "nats-current", "", natsFile), currentPostgres()}
}
