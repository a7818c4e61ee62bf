package ctl

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
)

// activeFaults holds what acts on links apart from toxics, which a link lists itself.
type activeFaults struct {
	partitions []chaos.Partition
	messages   map[string][]fault.Fault // by link
	triggers   []chaos.Trigger
}

func (s *session) activeFaults(ctx context.Context) (a activeFaults, err error) {
	a.partitions, err = s.client.Partitions(ctx)
	if rejected, ok := errors.AsType[*chaos.Error](err); ok && rejected.Status == http.StatusNotFound {
		return a, nil // the server is a Toxiproxy, which has only toxics
	}
	if err != nil {
		return a, err
	}
	a.messages, err = s.client.Faults(ctx)
	if err != nil {
		return a, err
	}
	a.triggers, err = s.client.Triggers(ctx)
	return a, err
}

// byLink describes the faults of each link that has any.
func (a activeFaults) byLink() map[string][]string {
	texts := make(map[string][]string)
	add := func(text string, links ...string) {
		for _, link := range links {
			texts[link] = append(texts[link], text)
		}
	}
	for _, p := range a.partitions {
		add("partition "+p.Name, p.Links...)
	}
	for link, faults := range a.messages {
		for _, f := range faults {
			text := f.Name + settingsOf(f)
			if !strings.Contains(f.Name, f.Type) {
				text = f.Type + " " + text
			}
			add(text, link)
		}
	}
	for _, t := range a.triggers {
		add("trigger "+t.Name, t.Links...)
	}
	return texts
}

// settingsOf returns the main settings of a fault in brackets, after a space; "" if it has the defaults.
func settingsOf(f fault.Fault) string {
	var parts []string
	if f.Method != "" {
		parts = append(parts, f.Method)
	}
	if *f.Probability < 1 {
		parts = append(parts, fmt.Sprintf("%.4g%%", *f.Probability*100))
	}
	if delay := delayOf(f); delay != "" {
		parts = append(parts, delay)
	}
	if f.Exhausted {
		parts = append(parts, "used up")
	}
	if len(parts) == 0 {
		return ""
	}
	return " (" + shown(parts) + ")"
}

func faultNames(byLink map[string][]fault.Fault) []string {
	var names []string
	for _, faults := range byLink {
		for _, f := range faults {
			names = append(names, f.Name)
		}
	}
	return distinct(names)
}

// noteRemaining names what still disturbs the links after all partitions have healed. The command has succeeded by then, so a request
// that fails here only loses the note.
func (s *session) noteRemaining(ctx context.Context) {
	links, err := s.client.Proxies(ctx)
	if err != nil {
		return
	}
	active, err := s.activeFaults(ctx)
	if err != nil {
		return
	}
	remaining := faultNames(active.messages)
	for _, t := range active.triggers {
		remaining = append(remaining, "trigger "+t.Name)
	}
	for _, p := range links {
		if !p.Enabled {
			remaining = append(remaining, "disabled link "+p.Name)
		}
		for _, t := range p.Toxics {
			remaining = append(remaining, t.Name)
		}
	}
	if len(remaining) > 0 {
		s.note("Still active: %s. 'chaosproxy ctl reset' ends all faults.", shown(distinct(remaining)))
	}
}
