package console

import (
	"context"
	"fmt"
	"slices"

	"whitewater/internal/cluster"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
)

// faults are the faults that the proxy has now, whoever added them.
type faults struct {
	partitions []chaos.Partition
	messages   map[string][]fault.Fault // by link
	links      map[string]chaos.Proxy
}

func (o *observer) faults(ctx context.Context) (f faults, err error) {
	if o.proxy == nil {
		return f, nil
	}
	if f.partitions, err = o.proxy.Partitions(ctx); err != nil {
		return f, err
	}
	if f.messages, err = o.proxy.Faults(ctx); err != nil {
		return f, err
	}
	f.links, err = o.proxy.Proxies(ctx)
	return f, err
}

// cutting returns the names of the partitions that drop everything that l.From sends to l.To.
func (f faults) cutting(l cluster.Link) []string {
	var names []string
	for _, p := range f.partitions {
		// A OneWayPackets partition lists the links of both directions, but drops only what its first group sends.
		wrongWay := p.OneWay == chaos.OneWayPackets && len(p.Groups) == 2 && slices.Contains(p.Groups[1], l.From)
		if slices.Contains(p.Links, l.Name()) && !wrongWay {
			names = append(names, p.Name)
		}
	}
	return names
}

// others describes a link's message faults and toxics. It leaves out partitions.
func (f faults) others(l cluster.Link) []string {
	var texts []string
	for _, m := range f.messages[l.Name()] {
		texts = append(texts, describe(m))
	}
	for _, t := range f.links[l.Name()].Toxics {
		texts = append(texts, fmt.Sprintf("the toxic %s (%s)", t.Name, t.Type))
	}
	return texts
}

func describe(f fault.Fault) string {
	share := "messages"
	if f.Probability != nil && *f.Probability < 1 {
		share = fmt.Sprintf("%.0f%% of the messages", *f.Probability*100)
	}
	switch f.Type {
	case fault.Drop:
		return share + " are lost"
	case fault.Delay:
		return fmt.Sprintf("%s arrive %.0f ms late", share, f.DelayMS)
	}
	return fmt.Sprintf("the message fault %s (%s)", f.Name, f.Type)
}
