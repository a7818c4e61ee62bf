package system

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check/metric"
)

// Prometheus names a page with a node's metrics, and the rules that they must keep.
type Prometheus struct {
	URL           string       `yaml:"url"`            // of the page, in Prometheus's text format
	Always        []MetricRule `yaml:"always"`         // rules that hold at all times, except on a node that is down or paused
	AfterRecovery []MetricRule `yaml:"after_recovery"` // rules that come to hold after all faults and the load have ended
}

// MetricRule is one demand on a metric: bounds, a rate, or equal values.
type MetricRule struct {
	Name    string            `yaml:"name"`     // in reports; default: a sentence that says what the rule demands
	Metric  string            `yaml:"metric"`   // its name, perhaps with matchers for labels as in PromQL
	Sum     string            `yaml:"sum"`      // the rule is about the sum of the series of each node, or of the whole cluster
	Min     *float64          `yaml:"min"`      // the least value
	Max     *float64          `yaml:"max"`      // the greatest value
	MaxRate *float64          `yaml:"max_rate"` // the most that a counter may rise in the time Per
	Per     yamlfile.Duration `yaml:"per"`      // the time of MaxRate; default 1s
	Equal   bool              `yaml:"equal"`    // series with the same labels have the same value on all nodes
	For     yamlfile.Duration `yaml:"for"`      // a breach counts only if it lasts so long
}

const (
	maxMetricRules = 100 // in one list
	// longestRecoveredPer limits the wait at the end of each run, which lasts for several such periods.
	longestRecoveredPer = 10 * time.Second
)

// pageOf returns the URL of the metrics of the i-th node, with its placeholders; "": it has none. The page at the top of the file is that
// of all nodes which have its ports.
func (s *System) pageOf(i int) string {
	role, url := s.Roles.Of(i), s.Prometheus.URL
	if slices.ContainsFunc(portsIn(url), func(port string) bool { return !slices.Contains(s.Of(i).Ports, port) }) || role.Once {
		url = ""
	}
	return cmp.Or(role.Prometheus.URL, url)
}

// MetricRules returns the rules of the system and of its roles, for a cluster of so many nodes.
func (s *System) MetricRules(nodes int) (all []metric.Rule) {
	for _, role := range s.ruleOwners() {
		p := role.Prometheus
		for i, written := range slices.Concat(p.Always, p.AfterRecovery) {
			if r, err := written.rule(); err == nil { // Parse has refused any other
				r.Role, r.Nodes, r.AfterRecovery = role.Name, s.withPage(role.Name, nodes), i >= len(p.Always)
				all = append(all, r)
			}
		}
	}
	return all
}

// ruleOwners returns the roles, after one without a name that stands for the whole system.
func (s *System) ruleOwners() Roles { return append(Roles{{Prometheus: s.Prometheus}}, s.Roles...) }

// withPage returns the nodes of a role, or of all for "", that have metrics.
func (s *System) withPage(role string, nodes int) (names []string) {
	for i, name := range NodeNames(s, nodes) {
		if (role == "" || s.Roles.Of(i).Name == role) && s.pageOf(i) != "" {
			names = append(names, name)
		}
	}
	return names
}

func (m MetricRule) rule() (metric.Rule, error) {
	selector, err := metric.ParseSelector(m.Metric)
	return metric.Rule{
		Name: m.Name, Selector: selector, Sum: m.Sum, Min: m.Min, Max: m.Max, MaxRate: m.MaxRate, Per: time.Duration(m.Per), Equal: m.Equal, For: time.Duration(m.For),
	}, err
}

func validatePrometheus(s *System, v yamlfile.Value) {
	names := map[string]bool{}
	anyRules := slices.ContainsFunc(s.ruleOwners(), func(r Role) bool { return r.Prometheus.hasRules() })
	for _, role := range s.ruleOwners() {
		p, at := role.Prometheus, v.At("prometheus")
		if role.Name != "" {
			at = v.At("roles", role.Name, "prometheus")
		}
		at.At("url").Placeholders(p.URL, s.placeholders(false))
		nodes := len(s.withPage(role.Name, min(max(s.Nodes, 1), MachineLimit)))
		switch {
		case p.URL != "" && !strings.HasPrefix(p.URL, "http://") && !strings.HasPrefix(p.URL, "https://") && !strings.HasPrefix(p.URL, "${url}"):
			at.At("url").Wrong("%q: must be a URL, such as http://${listen.client}/metrics", p.URL)
		case p.hasRules() && nodes == 0:
			at.Unresolved("no node has a page for these rules: write a url with a port of the node, such as http://${listen.client}/metrics")
		case p.URL != "" && !anyRules:
			at.Unresolved("has no rules: write always or after_recovery, or remove it")
		}
		for _, list := range []struct {
			key   string
			rules []MetricRule
		}{{"always", p.Always}, {"after_recovery", p.AfterRecovery}} {
			if len(list.rules) > maxMetricRules {
				at.At(list.key).Wrong("has %d rules: keep at most %d", len(list.rules), maxMetricRules)
			}
			for i, m := range list.rules {
				m.validate(at.At(list.key, i), list.key != "always")
				if m.Name != "" && names[m.Name] {
					at.At(list.key, i, "name").Wrong("%q appears twice: rename one rule", m.Name)
				}
				names[m.Name] = true
			}
		}
	}
}

func (p Prometheus) hasRules() bool { return len(p.Always)+len(p.AfterRecovery) > 0 }

func (m MetricRule) validate(v yamlfile.Value, recovered bool) {
	if _, err := m.rule(); err != nil {
		v.At("metric").Wrong("%q: %v", m.Metric, err)
	}
	if m.Sum != "" {
		yamlfile.OneOf(v.At("sum"), "sum", m.Sum, []string{metric.SumNode, metric.SumCluster})
	}
	for key, value := range map[string]*float64{"min": m.Min, "max": m.Max, "max_rate": m.MaxRate} {
		if value != nil && (math.IsNaN(*value) || math.IsInf(*value, 0)) {
			v.At(key).Wrong("%v: write a finite number", *value)
		}
	}
	bounds, rate := m.Min != nil || m.Max != nil, m.MaxRate != nil
	switch {
	case !bounds && !rate && !m.Equal:
		v.Wrong("demands nothing: write min, max, max_rate or equal: true")
	case bounds && rate || m.Equal && (bounds || rate):
		v.Wrong("demands several things: write one rule with min and max, one with max_rate, and one with equal")
	case m.Min != nil && m.Max != nil && *m.Min > *m.Max:
		v.At("min").Wrong("%v is more than max: lower it", *m.Min)
	case rate && *m.MaxRate < 0:
		v.At("max_rate").Wrong("%v: must be 0 or more", *m.MaxRate)
	case m.Sum == metric.SumCluster && !bounds:
		v.At("sum").Wrong("the sum of the cluster can only have min and max: write sum: node")
	case m.Per != 0 && !rate:
		v.At("per").Wrong("belongs to max_rate: remove it")
	case recovered && time.Duration(m.Per) > longestRecoveredPer:
		v.At("per").Wrong("each run would wait too long: write at most %v, or move the rule to always", longestRecoveredPer)
	case m.For != 0 && rate:
		v.At("for").Wrong("a rate has none: to allow bursts, raise max_rate and per")
	case m.For != 0 && recovered:
		v.At("for").Wrong("only a rule under always has one: the key recovery says how long this rule may take")
	}
}
