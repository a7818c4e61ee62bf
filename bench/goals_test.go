package main

import (
	"context"
	"encoding/xml"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/bench/tabulate"
)

func TestGoals(t *testing.T) {
	var machine, none results
	if err := measureMachine(t.Context(), system{name: theMachine}, options{duration: time.Millisecond}, &machine); err != nil {
		t.Fatal(err)
	}
	network := results{peers: []string{"etcd"}}
	for system, rate := range map[string]float64{byProtocol: 350, byHTTP: 150, "etcd": 100} {
		network.add("writes, 64 clients: per second", system, rate)
	}
	network.add("writes, 1 client: p50, ms", byProtocol, 4*tabulate.Median(machine.of(theFloor, theMachine)))
	network.add(afterKill, byProtocol, 20)
	network.add(afterFreeze, byProtocol, 900)
	network.add(afterFreeze, "etcd", 1000)
	rates := rateGoals(&network, &none)
	var text strings.Builder
	if err := printGoals(&text, "", append(rates, otherGoals(&machine, &network, &none)...)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"client protocol: writes, 64 clients | 3.50 | at least 3 | met |",
		"HTTP: writes, 64 clients | 1.50 | at least 1.6 | **missed** |",
		"pkg/raft: writes, 1 client | - | at least 1.2 | not measured |",
		"of the floor | 4.00 | at most 2 | **missed** |",
		"next write, ms | 20.00 | at most 30 | met |",
		"of etcd's | 0.90 | at most 0.8 | **missed** |",
	} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("no row with %q in\n%s", want, text.String())
		}
	}
	var picture struct {
		Texts []string `xml:"g>text"`
	}
	if err := xml.Unmarshal(chart(rates), &picture); err != nil || len(picture.Texts) != 4 || picture.Texts[1] != "3.50" {
		t.Errorf("the chart has %q, %v; want two bars, each with a name and a value", picture.Texts, err)
	}
}

// A system that fails is measured again, and nothing of the failed try counts.
func TestComparison_TriesAgain(t *testing.T) {
	for failures, want := range [][]float64{{1}, {2}, {3}, nil} {
		tried := 0
		c := comparison{all: &results{}, measure: func(_ context.Context, s system, _ options, all *results) error {
			tried++
			if all.add("try", s.name, float64(tried)); tried <= failures {
				return errDisagree
			}
			return nil
		}}
		err := c.measureOnce(t.Context(), system{name: "a"}, options{})
		if got := c.all.of("try", "a"); !slices.Equal(got, want) || errors.Is(err, errDisagree) != (want == nil) {
			t.Errorf("%d failures: %v, %v; want %v", failures, got, err, want)
		}
	}
}
