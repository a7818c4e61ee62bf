package main

import (
	"fmt"
	"slices"
	"strings"
)

// since names a commit. The full suite then leaves out the rare tests whose folders have not changed since then.
const since = "SINCE"

// rare is a group of slow tests that few changes can break. make release-check runs them all.
type rare struct {
	name    string
	folders []string // and files, as git takes them
	// One of these selects the tests.
	pkg     string // a package of the main module
	pattern string // for -skip
	module  string // the folder of another module
}

type rareList []rare

func rareTests() rareList {
	list := rareList{
		{name: "the browser", module: "test/browser", folders: []string{"test/browser", "internal/report/page", "internal/report/console", "internal/report/view"}},
		{name: "the generator of the dashboards", module: "deploy/grafana/generate", folders: []string{"deploy/grafana"}},
		{
			name: "the alerts and dashboards in Prometheus", folders: []string{"deploy", "test/monitoring"},
			pattern: "^TestAlertsFireAndFallSilent$|^TestAlertsCatchPlantedBugs$|^TestAlertsAtEachInterval$|^TestPanelsShowWhatHappened$",
		},
		{
			name: "the comparison with Docker", pattern: "^TestServicesSeeWhatTheySeeUnderDocker$",
			folders: []string{"test/differential", "internal/system/compose", "internal/system/image", "internal/cluster/host/container"},
		},
		{
			name: "the zoo's hidden writes", pattern: "^TestEffects$",
			folders: []string{"test/zoo/effects_test.go", "test/zoo/desk", "internal/network/request", "internal/checklist/survey", "internal/campaign/listed"},
		},
		{
			name: "the zoo's single tests", pattern: "^TestSelection$",
			folders: []string{"test/zoo/selection_test.go", "test/zoo/till", "internal/runner", "internal/checklist", "internal/campaign"},
		},
		{name: "the scripts of make check", pkg: "test/scripts", folders: []string{"test/scripts", "scripts", "Makefile", "test/tests.mk", "tools.mod"}},
		{name: "the probes of Linux", pattern: "^TestProbes$", folders: []string{"test/conformance", "internal/instrument"}},
		{name: "the installed manual", pattern: "^TestManual_", folders: []string{"packaging", "docs/getting-started.md", "examples/orders", "examples/shop"}},
		{name: "the lab's suites", pattern: "^TestLabSuites$", folders: []string{"test/doctest/labsuites_test.go", "docs/guides/mit-lab.md", "pkg/raft/lab"}},
	}
	list = append(list, rareCommands()...)
	for _, name := range strings.Fields("etcd mongodb mysql nats postgres rabbitmq redis zookeeper") {
		folder := "internal/driver/" + name
		list = append(list, rare{
			name: "the driver " + name, pkg: folder,
			folders: []string{folder, ":(glob)internal/driver/*.go", "internal/driver/drivertest", "go.mod"},
		})
	}
	// The other guides always run: those for applications, and those that share their files.
	for _, name := range strings.Fields("client clock-faults console database failpoints go histories " +
		"install maelstrom mit-lab network-faults shards skip-time troubleshooting write-a-scenario") {
		list = append(list, rare{
			name: "the guide " + name + ".md", pattern: "^TestPages$/^" + name + `\.md$`,
			folders: []string{"docs/guides/" + name + ".md", "test/doctest", "examples", "internal/report/terminal"},
		})
	}
	return list
}

// rareCommands returns the slow tests of single abilities of the programs.
func rareCommands() rareList {
	group := func(name, tests, folders string) rare {
		return rare{name: name, pattern: "^Test(" + strings.Join(strings.Fields(tests), "|") + ")$", folders: strings.Fields(folders)}
	}
	return rareList{
		group("compose files and images", `Compose Compose_StartsAndStops Compose_KeepsItsSetupInAPowerLoss Compose_ShowsNoSecret
			Compose_SharedVolume Compose_ASharedFileIsNoBypass Compose_APowerLossKeepsTheSetup Images_LeaveOnlyOwnFiles
			Containers_AWrittenStartWithoutANameFails Containers_CommandsInImagesFindAMovedNode Containers_FaultsThatLand`,
			"cmd/harness internal/system internal/cluster internal/instrument internal/plan/fault"),
		group("skipping time", "Skip Skip_AHuntKeepsALatePass Skip_InImages", "cmd/harness internal/hunt internal/campaign internal/instrument internal/judge internal/runner/app"),
		group("Maelstrom's commands", "Maelstrom MaelstromCommand",
			"cmd/harness examples/maelstrom internal/command/maelstrom internal/driver/maelstrom internal/network/maelstrom"),
		group("commands inside machines", "Inside", "cmd/harness internal/cluster internal/command/up internal/runner/child"),
		group("the programs of the lab", "Build_EveryYear", "internal/launch/labnode pkg/harness/labnode pkg/wire"),
		group("the protocol of RabbitMQ", "RabbitMQ", "internal/network/request"),
		group("Toxiproxy's own clients", "Published_CommandLine Published_NodeClient", "pkg/chaos"),
	}
}

// unchanged returns those of a list whose folders in a checkout are as they were at a commit. Without a commit, it returns none.
func unchanged(dir, commit string, list rareList) (rareList, error) {
	if commit == "" {
		return nil, nil
	}
	var found rareList
	for _, r := range list {
		changed, err := output(dir, "git", append([]string{"diff", "--name-only", "--end-of-options", commit, "--"}, r.folders...)...)
		if err != nil {
			return nil, fmt.Errorf("%s=%s: %w: name a commit of this clone", since, commit, err)
		}
		added, err := output(dir, "git", append([]string{"ls-files", "--others", "--exclude-standard", "--"}, r.folders...)...)
		if err != nil {
			return nil, err
		}
		if len(changed) == 0 && len(added) == 0 {
			found = append(found, r)
		}
	}
	return found, nil
}

func (list rareList) hasPackage(name string) bool {
	return slices.ContainsFunc(list, func(r rare) bool { return "whitewater/"+r.pkg == name })
}

func (list rareList) hasModule(s suite) bool {
	return slices.ContainsFunc(list, func(r rare) bool { return r.module != "" && r.module == s.dir })
}

func (list rareList) patterns() []string {
	var patterns []string
	for _, r := range list {
		if r.pattern != "" {
			patterns = append(patterns, r.pattern)
		}
	}
	return patterns
}
