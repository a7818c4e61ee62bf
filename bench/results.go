package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"whitewater/bench/tabulate"
)

// perSecond is the suffix of the subjects for which a higher value is better.
const perSecond = "per second"

// results has the values of each subject and system, one for each round.
type results struct {
	peers    []string // the systems that the others are compared with
	subjects []string // in the order of their first values
	systems  []string
	values   map[[2]string][]float64 // by subject and system
}

func (r *results) add(subject, system string, value float64) {
	if r.values == nil {
		r.values = map[[2]string][]float64{}
	}
	if !slices.Contains(r.subjects, subject) {
		r.subjects = append(r.subjects, subject)
	}
	if !slices.Contains(r.systems, system) {
		r.systems = append(r.systems, system)
	}
	r.values[[2]string{subject, system}] = append(r.values[[2]string{subject, system}], value)
}

// merge adds the values that other has for a system.
func (r *results) merge(other *results, system string) {
	for _, subject := range other.subjects {
		for _, value := range other.of(subject, system) {
			r.add(subject, system, value)
		}
	}
}

// of returns the values of all rounds.
func (r *results) of(subject, system string) []float64 { return r.values[[2]string{subject, system}] }

// print writes a table: for each system the median and, in brackets, the lowest and the highest value. If the system is not a peer, the
// median of its ratios to the best peer in the same round follows.
func (r *results) print(out io.Writer) error {
	best := "the better peer"
	if len(r.peers) == 1 {
		best = r.peers[0]
	}
	head := []string{""}
	for _, system := range r.systems {
		head = append(head, system)
		if !slices.Contains(r.peers, system) {
			head = append(head, "of "+best+"'s")
		}
	}
	text := tabulate.Head(head...)
	for _, subject := range r.subjects {
		row := []string{subject}
		for _, system := range r.systems {
			values := r.of(subject, system)
			row = append(row, fmt.Sprintf("%s (%s-%s)", number(tabulate.Median(values)), number(slices.Min(values)), number(slices.Max(values))))
			if !slices.Contains(r.peers, system) {
				row = append(row, fmt.Sprintf("%.2f", tabulate.Median(r.ratios(subject, values))))
			}
		}
		text += tabulate.Row(row...)
	}
	_, err := io.WriteString(out, text+"\n")
	return err
}

// ratios divides the value of each round by the best one that a peer had in it.
func (r *results) ratios(subject string, values []float64) []float64 {
	best := slices.Min[[]float64]
	if strings.HasSuffix(subject, perSecond) {
		best = slices.Max[[]float64]
	}
	var all []float64
	for round, value := range values {
		var peers []float64
		for _, peer := range r.peers {
			if measured := r.of(subject, peer); round < len(measured) { // --only can leave a peer out
				peers = append(peers, measured[round])
			}
		}
		if len(peers) > 0 {
			all = append(all, value/best(peers))
		}
	}
	return all
}

// number formats a value with two decimals below 1, with one below 10, and otherwise with none.
func number(value float64) string {
	switch {
	case value >= 10:
		return fmt.Sprintf("%.0f", value)
	case value >= 1:
		return fmt.Sprintf("%.1f", value)
	}
	return fmt.Sprintf("%.2f", value)
}
