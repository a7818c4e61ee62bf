package harnesstest_test

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/internal/cluster/host/machine"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/harnesstest"
)

// The nodes call each other where they listen, which no proxy would see. Or each calls only itself.
const machinesSystem = `
name: peers
nodes: 2
machines: true
ports: {peer: 7000}
peer: peer
command: [peers, "-listen=${listen.peer}", "-self=${listen.peer}", "%s"]
lists: {all: {each: "${listen.peer}"}}
ready: {output: connected}
client:
  driver: http
  url: http://${listen.peer}
  requests: {get: {send: "GET /${key}"}, put: {send: "PUT /${key}", body: "${value}"}}
`

const cutOfPackets = `
name: cut
description: Cuts the nodes apart.
load: {off: true}
timeline:
  - partition: {groups: [n1, n2]}
    after: 100ms # the last packets of the start have passed
    effect: {hits: 1}
  - heal: all
    after: 500ms
`

func TestRun_ACutBetweenMachinesMustHitPackets(t *testing.T) {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	if err := machine.Probe(machine.Machines); err != nil {
		t.Skip(err)
	}
	bin := harnesstest.Build(t, "./testdata/peers")
	t.Setenv("HARNESSTEST_OUT", t.TempDir())

	result, failure := run(t, harnesstest.Options{System: fmt.Sprintf(machinesSystem, "${all}"), Scenario: cutOfPackets, Bin: bin})
	if result.Verdict != check.Pass || len(result.Faults) != 1 || result.Faults[0].Effect["hits"] == 0 {
		t.Errorf("nodes that call each other: faults %+v; %s", result.Faults, failure)
	}

	result, failure = run(t, harnesstest.Options{System: fmt.Sprintf(machinesSystem, "${listen.peer}"), Scenario: cutOfPackets, Bin: bin, Tries: 1})
	if result.Verdict != check.Unknown || len(result.Faults) != 1 || result.Faults[0].Effect["hits"] != 0 || !strings.Contains(failure, "hits") {
		t.Errorf("nodes that call only themselves: %s with faults %+v; %s", result.Verdict, result.Faults, failure)
	}
}
