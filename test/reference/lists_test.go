package reference

import (
	"cmp"
	"flag"
	"fmt"
	"io/fs"
	"strconv"
	"strings"
	"testing"

	"whitewater/examples"
	"whitewater/internal/base/reference"
	"whitewater/internal/plan"
	"whitewater/internal/system"
	"whitewater/internal/workload"
	"whitewater/internal/workload/checkers"
	"whitewater/scenarios"
)

var update = flag.Bool("update", false, "rewrite the pages in docs/reference")

func compare(t *testing.T, page string, blocks map[string]string) {
	t.Helper()
	if err := reference.Page("../../docs/reference/"+page, blocks, *update); err != nil {
		t.Error(err)
	}
}

func TestReference_Abilities(t *testing.T) {
	table := reference.Head("ability", "the system has or shows", "in the system file")
	for _, a := range append(system.Abilities(), system.Can("NAME"), system.HasRole("NAME"), system.HasProcess("NAME")) {
		table += reference.Row(reference.Code(a), strings.TrimSuffix(a.Describe(), " ("+a.Key()+")"), reference.Code(a.Key()))
	}
	compare(t, "abilities.md", map[string]string{"abilities": table})
}

func TestReference_Workloads(t *testing.T) {
	table := reference.Head("workload", "the clients", "operations and their weights", "checks")
	var promises []string // each list once
	users := map[string][]string{}
	for _, w := range workload.All() {
		var operations, checks []string
		for _, op := range w.Operations {
			mark := ""
			if op.Optional {
				mark = "¹"
			} else if op.BySwap {
				mark = "²"
			}
			operations = append(operations, fmt.Sprintf("`%s`%s %d", op.Kind, mark, op.Weight))
		}
		for _, c := range checkers.For(w, nil) {
			checks = append(checks, c.Name)
		}
		table += reference.Row(reference.Code(w.Name), w.Words, strings.Join(operations, ", "), reference.Code(checks...))
		words := reference.Code(w.Promises...)
		if words != "" && users[words] == nil {
			promises = append(promises, words)
		}
		users[words] = append(users[words], w.Name)
	}
	guarantees := reference.Head("workloads", "values of `promises`")
	for _, words := range promises {
		guarantees += reference.Row(reference.Code(users[words]...), words)
	}
	compare(t, "workloads.md", map[string]string{"workloads": table, "guarantees": guarantees})
}

func TestReference_Catalogue(t *testing.T) {
	all, err := plan.Catalogue(scenarios.Files)
	if err != nil {
		t.Fatal(err)
	}
	blocks := map[string]string{"systems": shippedSystems(t)}
	for _, s := range all {
		block, column, cell := "scenarios", "nodes", "any"
		switch {
		case s.ExpectFail != nil:
			block, column, cell = "failing", "must fail one of", reference.Code(s.ExpectFail.Checks...)
		case s.Part != "":
			block, column, cell = "lab", "part", s.Part
		case s.Cluster.Nodes > 0:
			cell = strconv.Itoa(s.Cluster.Nodes)
		}
		blocks[block] = cmp.Or(blocks[block], reference.Head("scenario", column, "what happens")) + reference.Row(reference.Code(s.Name), cell, s.Description)
	}
	compare(t, "catalogue.md", blocks)
}

func shippedSystems(t *testing.T) string {
	files, _ := fs.Glob(examples.Files, "*.yaml") // the pattern is correct
	table := reference.Head("system", "what it is", "driver")
	for _, file := range files {
		text, err := examples.Files.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := system.Parse(file, text)
		if err != nil {
			t.Fatal(err)
		}
		table += reference.Row(fmt.Sprintf("[`%s`](../../examples/%s)", strings.TrimSuffix(file, ".yaml"), file), s.Description, reference.Code(s.Client.Driver))
	}
	return table
}
