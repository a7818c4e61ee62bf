package draw

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check/checktest"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// generateServices returns the file of a system with a few services of any kind, which call each other.
func generateServices(r stage.Dice) string {
	var text strings.Builder
	fmt.Fprintf(&text, "name: app\nmachines: %v\ntests: tests\n", r.Chance(0.8))
	if r.Chance(0.75) {
		text.WriteString("longest_timeout: 20m\n")
	}
	text.WriteString("roles:\n")
	for i := range 2 + r.IntN(3) {
		fmt.Fprintf(&text, "  svc%c: {command: [program], count: %d, data: %v", 'a'+i, stage.OneOf(r, 1, 1, 2, 3), r.Chance(0.5))
		if i == 0 || r.Chance(0.6) {
			text.WriteString(", ports: [http]")
		}
		if i > 0 && r.Chance(0.7) {
			fmt.Fprintf(&text, ", depends_on: {svc%c: started}", 'a'+r.IntN(i))
		}
		if i > 1 && r.Chance(0.3) {
			text.WriteString(", spared: true")
		}
		text.WriteString(stage.OneOf(r, "}\n", ", restart: always}\n"))
	}
	return text.String()
}

func TestPlans_SuitGeneratedServices(t *testing.T) {
	partitions := 0
	for n := range checktest.Seeds(40) {
		text := generateServices(source(n, 0))
		sys, err := system.Parse("app.yaml", []byte(text))
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		for i, faults := range [][]string{repertoire.Kinds(), {"partition", "kill", "pause"}, {"partition"}, {"partition"}, {"partition"}} {
			d := Drawer{Repertoire: repertoire.Repertoire{System: sys}}
			d.Without, _ = repertoire.Choose(faults)
			seed := 100*n + uint64(i)
			p, err := d.Plan(seed, repertoire.Known{Number: min(i, 2)}) // it validates the plan; the number 2 has long faults
			if err != nil {
				t.Fatalf("seed %d: %v\n%s", seed, err, text)
			}
			if missing := p.Missing(sys); len(missing) > 0 {
				t.Fatalf("seed %d needs %v\n%s%s", seed, missing, text, p.Source())
			}
			for choice := range uint64(20) {
				count, err := pickGroups(p, poolOf(sys, source(choice, 0)))
				if err != nil {
					t.Fatalf("seed %d: %v\n%s%s", seed, err, text, p.Source())
				}
				partitions += count
			}
		}
	}
	if partitions == 0 {
		t.Error("no plan has a partition")
	}
}

// poolOf returns the nodes of a system, as a run offers them to a selector.
func poolOf(sys *system.System, r stage.Dice) selector.Pool {
	pool := selector.Pool{Bound: map[string][]string{}, Roles: map[string][]string{}, Rand: r.Rand}
	for _, role := range sys.Roles {
		pool.Roles[role.Name] = role.NodeNames()
		pool.Nodes = append(pool.Nodes, role.NodeNames()...)
		if !role.IsExposed() {
			pool.Spared = append(pool.Spared, role.NodeNames()...)
		}
	}
	pool.Eligible = pool.Nodes
	return pool
}

// pickGroups chooses the nodes for the names and the partitions of a plan, and counts the partitions. It fails if a group is empty, or
// shares a node with another.
func pickGroups(p *plan.Plan, pool selector.Pool) (partitions int, _ error) {
	for _, st := range p.Timeline {
		if st.As != "" {
			nodes, err := selectorOf(st.Action).Pick(pool)
			if err != nil {
				return 0, fmt.Errorf("%s: %w", st.Name, err)
			}
			pool.Bound[st.As] = nodes
		}
		cut, ok := st.Action.(*fault.Partition)
		if !ok {
			continue
		}
		partitions++
		rest := pool
		for _, group := range cut.Groups {
			nodes, err := group.Pick(rest)
			if err != nil {
				return 0, fmt.Errorf("%s: %w", st.Name, err)
			}
			if slices.ContainsFunc(nodes, func(n string) bool { return slices.Contains(rest.Taken, n) }) {
				return 0, fmt.Errorf("%s: the groups %v and %v overlap", st.Name, rest.Taken, nodes)
			}
			rest.Taken = slices.Concat(rest.Taken, nodes)
		}
	}
	return partitions, nil
}

// selectorOf returns the first selector of an action.
func selectorOf(action stage.Action) selector.Selector {
	value := reflect.ValueOf(action).Elem()
	for _, field := range reflect.VisibleFields(value.Type()) {
		if field.Type == reflect.TypeFor[selector.Selector]() {
			return value.FieldByIndex(field.Index).Interface().(selector.Selector)
		}
	}
	return selector.Selector{}
}
