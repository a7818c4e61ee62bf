package main

import (
	"os"
	"regexp"
	"slices"
	"testing"
)

func TestLabMetrics_AreThoseOfTheNode(t *testing.T) {
	code, err := os.ReadFile("../../../pkg/harness/labnode/node/metrics.go")
	if err != nil {
		t.Fatal(err)
	}
	var served []string
	for _, match := range regexp.MustCompile(`("histogram", )?"(raft_\w+)"`).FindAllStringSubmatch(string(code), -1) {
		if name := match[2]; match[1] == "" {
			served = append(served, name)
		} else {
			served = append(served, name+"_count", name+"_sum")
		}
	}
	slices.Sort(served)
	if !slices.Equal(served, labMetrics()) {
		t.Errorf("the node serves %v, but labMetrics has %v", served, labMetrics())
	}
}
