package view

import (
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/plan/fault"
	"whitewater/pkg/harness/record"
)

// faultWords describes the faults of a cluster.
type faultWords struct {
	nodes []string // all of the cluster, in order
}

// Happened describes the beginning and the end of a fault, as in "The power of n1 and n2 failed."
func Happened(f check.Fault, nodes []string) (begin, end string) {
	w := faultWords{nodes}
	seen := Fault{Name: f.Name, Kind: f.Kind, Then: f.Then, Target: f.Target, Nodes: f.Nodes, Links: f.Links, direction: f.Direction, hit: f.Request, how: f.How}
	return upperFirst(w.happened(&seen), nodes...) + ".", upperFirst(w.isOver(&seen), nodes...) + "."
}

// happened returns what a fault did, as in "the power of n1 and n2 failed".
func (w faultWords) happened(f *Fault) string { return w.phrase(f, 0) }

// isHappening describes the state while a fault was active, as in "n1 was down".
func (w faultWords) isHappening(f Fault) string { return w.phrase(&f, 1) }

// isOver describes the state after a fault, as in "n1 was up again".
func (w faultWords) isOver(f *Fault) string { return w.phrase(f, 2) }

func (w faultWords) phrase(f *Fault, tense int) string {
	if text := w.ofClients(f, tense); text != "" && f.hit == nil {
		return text
	}
	if alone, others := w.cutOff(f); f.Kind == check.FaultPartition && len(alone) > 0 {
		text := " was cut off from "
		if tense == 2 {
			text = " was connected again with "
		}
		return withAgreeingVerb(list(alone)+text+list(others), alone)
	}
	if f.Kind == check.FaultPartition && len(f.Links) > 0 {
		return ofCut(f, tense == 2)
	}
	words, known := fault.WordsFor(check.Fault{Kind: f.Kind, Then: f.Then, Target: f.Target, Request: f.hit})
	phrase := [3]string{words.Began, words.During, words.Ended}
	if !known {
		return "the fault " + f.Name + [3]string{" began", " was active", " ended"}[tense]
	}
	if f.how != "" && tense != 2 {
		return phrase[tense] + " by " + f.how + w.onLinksOf(f)
	}
	if len(f.Nodes) == 0 {
		return strings.Replace(phrase[tense], "%", f.Target, 1)
	}
	return withAgreeingVerb(strings.Replace(phrase[tense], "%", list(f.Nodes), 1), f.Nodes)
}

// onLinksOf says where a fault acted, if all its links belong to one node or to one pair of nodes. Otherwise it returns "".
func (w faultWords) onLinksOf(f *Fault) string {
	if len(f.Links) == 0 {
		return ""
	}
	common := slices.DeleteFunc(slices.Clone(w.nodes), func(node string) bool {
		return slices.ContainsFunc(f.Links, func(link [2]string) bool { return !slices.Contains(link[:], node) })
	})
	switch len(common) {
	case 0:
		return ""
	case 1:
		return " on links of " + common[0]
	}
	return " between " + list(common)
}

// ofClients describes a fault that acts only on links of the clients; "" for any other.
func (w faultWords) ofClients(f *Fault, tense int) string {
	if links := (check.Fault{Links: f.Links}); !links.HitsClients() || links.BetweenNodes() {
		return ""
	}
	nodes := list(w.touched(f))
	switch {
	case tense == 2:
		return "the network between the clients and " + nodes + " was normal again"
	case f.how != "":
		return "the network between the clients and " + nodes + " was disturbed by " + f.how
	case f.Kind != check.FaultPartition:
		return "the network between the clients and " + nodes + " was disturbed"
	case !slices.ContainsFunc(f.Links, func(link [2]string) bool { return link[0] == record.Clients }):
		return "the replies of " + nodes + " to the clients were lost"
	}
	return "the clients were cut off from " + nodes
}

// withAgreeingVerb corrects the verb after a list of nodes.
func withAgreeingVerb(text string, nodes []string) string {
	if len(nodes) < 2 {
		return text
	}
	return strings.Replace(text, list(nodes)+" was ", list(nodes)+" were ", 1)
}

// touched returns the nodes that a fault affected. For a partition into two groups, it returns the smaller group.
func (w faultWords) touched(f *Fault) []string {
	if alone, _ := w.cutOff(f); f.Kind == check.FaultPartition && len(alone) > 0 {
		return alone
	}
	nodes := slices.Clone(f.Nodes)
	for _, link := range f.Links {
		nodes = append(nodes, link[:]...)
	}
	slices.Sort(nodes)
	return slices.DeleteFunc(slices.Compact(nodes), func(n string) bool { return n == record.Clients })
}

// cutOff returns the nodes on the smaller side of a partition into two groups, and those on the other side. It returns nothing for a
// partition of another form.
func (w faultWords) cutOff(f *Fault) (alone, others []string) {
	cut := map[[2]string]bool{}
	for _, link := range f.Links {
		if !slices.Contains(link[:], record.Clients) {
			cut[link] = true
		}
	}
	if len(w.nodes) == 0 {
		return nil, nil
	}
	first := w.nodes[0]
	for _, n := range w.nodes {
		if cut[[2]string{first, n}] && cut[[2]string{n, first}] {
			others = append(others, n)
		} else {
			alone = append(alone, n)
		}
	}
	if len(cut) != 2*len(alone)*len(others) || len(others) == 0 {
		return nil, nil
	}
	for _, a := range alone {
		for _, o := range others {
			if !cut[[2]string{a, o}] || !cut[[2]string{o, a}] {
				return nil, nil
			}
		}
	}
	if len(alone) > len(others) {
		alone, others = others, alone
	}
	return slices.Clip(alone), slices.Clip(others)
}
