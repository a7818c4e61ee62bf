package monitoring_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"whitewater/internal/cluster"
	"whitewater/internal/instrument/disk"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
)

// ruleFile is the part of prometheus/rules.yml that the tests need.
type ruleFile struct {
	Groups []struct {
		Rules []alertRule `yaml:"rules"`
	} `yaml:"groups"`
}

type alertRule struct {
	Alert string `yaml:"alert"`
	Expr  string `yaml:"expr"`
}

func readRules(t *testing.T) []alertRule {
	t.Helper()
	var file ruleFile
	readYAML(t, prometheusRules, &file)
	if len(file.Groups) != 1 || len(file.Groups[0].Rules) == 0 {
		t.Fatalf("%s has %d groups, want one with rules", prometheusRules, len(file.Groups))
	}
	return file.Groups[0].Rules
}

// Each alert fires and falls silent in rules_test.yml.
func TestPromtoolMakesEachAlertFire(t *testing.T) {
	promtool(t, "test", "rules", "../../deploy/prometheus/rules_test.yml")
	raw, err := os.ReadFile("../../deploy/prometheus/rules_test.yml")
	if err != nil {
		t.Fatal(err)
	}
	for _, rule := range readRules(t) {
		if !strings.Contains(string(raw), "name: "+rule.Alert+",") {
			t.Errorf("no test in prometheus/rules_test.yml makes %s fire", rule.Alert)
		}
	}
}

func TestAlertsAreDocumented(t *testing.T) {
	page, err := os.ReadFile("../../docs/raftnode/monitoring.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, rule := range readRules(t) {
		if !strings.Contains(string(page), "| `"+rule.Alert+"` |") {
			t.Errorf("docs/raftnode/monitoring.md has no row for %s", rule.Alert)
		}
	}
}

// TestAlertsFireAndFallSilent causes three kinds of trouble on a real cluster. The alerts must fire, and end with the trouble.
func TestAlertsFireAndFallSilent(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes a minute")
	}
	findPrometheus(t)
	c := startCluster(t, cluster.Options{Disks: true, Flags: map[string]string{"max-pending": "2"}})
	p := startPrometheus(t, c.targets())
	c.operate(30)
	p.awaitUp(3)

	leader, _ := p.awaitLeader(0)
	c.do(c.SetDisk([]string{leader}, disk.Fault{SyncDelay: disk.Forever}))
	p.awaitFiring("RaftDiskHangs")
	c.do(c.SetDisk([]string{leader}, disk.Fault{}))
	p.awaitSilence("RaftDiskHangs")

	p.awaitLeader(0)
	dropEntries(c)
	p.awaitFiring("RaftCommitStalled", "RaftOverloaded")
	_, err := chaos.Do(t.Context(), c.network.Client, chaos.RemoveFault{Name: "no-entries"})
	c.do(err)
	p.awaitSilence("RaftCommitStalled")

	c.kill("n1", "n2")
	p.awaitFiring("RaftNoLeader", "RaftQuorumLost", "RaftNodeDown")
	c.restart("n1", "n2")
	p.awaitFiring("RaftNodeRestarted")
	p.awaitSilence("RaftNoLeader", "RaftQuorumLost", "RaftNodeDown")
}

// TestAlertsCatchPlantedBugs runs clusters whose nodes break the rules of Raft.
func TestAlertsCatchPlantedBugs(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes half a minute")
	}
	findPrometheus(t)
	for _, bug := range []struct {
		mutant, alert string
		provoke       func(*nodes)
	}{
		{"heartbeat-storm", "RaftHeartbeatLimitExceeded", func(*nodes) {}},
		{"apply-uncommitted", "RaftAppliedUncommitted", dropEntries},
	} {
		t.Run(bug.mutant, func(t *testing.T) {
			c := startCluster(t, cluster.Options{Mutant: bug.mutant})
			p := startPrometheus(t, c.targets())
			c.operate(50)
			p.awaitUp(3)
			bug.provoke(c)
			p.awaitFiring(bug.alert)
			c.kill(c.running()...)
			p.awaitSilence(bug.alert)
		})
	}
}

// dropEntries lets every leader take writes, and commit none.
func dropEntries(c *nodes) {
	c.t.Helper()
	_, err := chaos.Do(c.t.Context(), c.network.Client, chaos.AddFault{Targets: chaos.AllLinks(), Fault: fault.Fault{
		Name: "no-entries", Type: fault.Drop, Method: "Raft.AppendEntries", Match: "len(Entries) > 0",
	}})
	c.do(err)
}

func (s *server) awaitFiring(alerts ...string) {
	s.t.Helper()
	for _, alert := range alerts {
		s.await(alert+" to fire", func() bool { return s.fires(alert) })
	}
}

func (s *server) awaitSilence(alerts ...string) {
	s.t.Helper()
	for _, alert := range alerts {
		s.await(alert+" to fall silent", func() bool { return !s.fires(alert) })
	}
}

func (s *server) fires(alert string) bool {
	return len(s.now(fmt.Sprintf(`ALERTS{alertname=%q,alertstate="firing"}`, alert))) > 0
}
