package system

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

const withMetrics = `name: shop
ports: [client]
command: [shop]
client: {driver: redis, url: "redis://${listen.client}"}
`

func TestMetricRules_SurviveTheRunFolder(t *testing.T) {
	s, err := Parse("shop.yaml", []byte(withMetrics+`prometheus:
  url: http://${listen.client}/metrics
  always: [{metric: errors_total, max: "0"}]
roles:
  primary: {nodes: [1]}
  replica: {nodes: rest, prometheus: {after_recovery: [{metric: 'lag{of="log"}', max_rate: "0", per: 2s}]}}
`))
	if err != nil {
		t.Fatal(err)
	}
	text, err := s.Marshal()
	if err == nil {
		s, err = Unmarshal(text)
	}
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, r := range s.MetricRules(3) {
		got = append(got, fmt.Sprint(r.Title(), r.Nodes))
	}
	if want := []string{"errors_total is at most 0[n1 n2 n3]", `lag{of="log"} of replica rises by at most 0 in 2s after recovery[n2 n3]`}; !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestMetricRules_Mistakes(t *testing.T) {
	const page = `url: "http://${listen.client}/", `
	for keys, want := range map[string]string{
		`always: [{metric: x, max: 1}]`:                          "no node has a page",
		`url: "${listen.client}", always: [{metric: x, max: 1}]`: "must be a URL",
		page:                           "has no rules",
		page + `always: [{metric: x}]`: "always 1: demands nothing",
		page + `always: [{metric: "rate(x[1m])", max: 1}]`:           "functions and operators are not read",
		page + `always: [{metric: x, max: 1, equal: true}]`:          "demands several things",
		page + `always: [{metric: x, min: 2, max: 1}]`:               "more than max",
		page + `always: [{metric: x, max: .nan}]`:                    "finite",
		page + `always: [{metric: x, max_rate: 1, sum: cluster}]`:    "write sum: node",
		page + `after_recovery: [{metric: x, max: 1, for: 1s}]`:      "only a rule under always",
		page + `after_recovery: [{metric: x, max_rate: 1, per: 1h}]`: "would wait too long",
		page + `always: [&a {name: a, metric: x, max: 1}, *a]`:       "appears twice",
	} {
		if _, err := Parse("shop.yaml", []byte(withMetrics+"prometheus: {"+keys+"}")); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v, want %q", keys, err, want)
		}
	}
}
