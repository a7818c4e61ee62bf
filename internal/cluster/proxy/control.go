package proxy

import (
	"context"
	"fmt"
	"strings"

	"whitewater/internal/network"
	"whitewater/internal/system"
	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos"
)

// LinkSpec is a link to be created.
type LinkSpec struct {
	network.Link
	Listen   string // host:port; with port 0 the kernel chooses one
	Upstream string // host:port of the node that is called
	Shared   bool   // all links with the same upstream listen on one address
	Protocol string // protocol of the calls: msgpack-rpc, or "" for any other
}

// Linker is the part of a client of the proxy that makes links.
type Linker interface {
	// CreateLinks creates links. It returns the address on which each link listens.
	CreateLinks(ctx context.Context, links []LinkSpec) (map[network.Link]string, error)
	// SetSource tells the proxy the process id of a node. The proxy needs it to identify the caller on a shared address. For a
	// further process of a node, "node" has a space and that process's name at its end.
	SetSource(ctx context.Context, node string, pid int) error
}

// refresher is a Linker whose links listen only while their upstreams do.
type refresher interface {
	Refresh(ctx context.Context, l network.Link) error
}

// Control is a client of the chaosproxy between the nodes. The embedded Client provides the proxy's general API.
type Control struct{ *chaos.Client }

// Connect returns a client of the chaosproxy whose control API is at baseURL. token is "" if the API needs none.
func Connect(baseURL string, token bearer.Token) Control {
	client := chaos.NewClient(baseURL)
	client.Token = token
	return Control{client}
}

// CreateLinks implements [Linker].
func (n Control) CreateLinks(ctx context.Context, links []LinkSpec) (map[network.Link]string, error) {
	listens, shared := map[network.Link]string{}, map[string]string{}
	for _, l := range links {
		if address, ok := shared[l.Upstream]; ok && l.Shared {
			l.Listen = address
		}
		spared := l.IsOwn() || l.HasClients()
		if spared {
			l.Protocol = chaos.ProtocolBytes // these calls are no messages between nodes
		}
		made, err := chaos.Do(ctx, n.Client, chaos.Create{
			Name: l.Name(), Listen: l.Listen, Upstream: l.Upstream, Enabled: true, Protocol: l.Protocol, Source: l.From, Target: l.To,
			FollowUpstream: true, Spared: spared,
		})
		if err != nil {
			return nil, fmt.Errorf("create link %s: %w", l.Name(), err)
		}
		listens[l.Link], shared[l.Upstream] = made.Listen, made.Listen
	}
	return listens, nil
}

// Refresh returns once a link listens exactly if its upstream does. Reading a link has that effect.
func (n Control) Refresh(ctx context.Context, l network.Link) error {
	_, err := n.Proxy(ctx, l.Name())
	return err
}

// SetSource implements [Linker].
func (n Control) SetSource(ctx context.Context, node string, pid int) error {
	source := chaos.PutSource{Name: node, PID: pid}
	if of, _, further := strings.Cut(node, " "); further {
		source.Of = of
	}
	return n.Change(ctx, source)
}

// WatchHeartbeats makes the proxy count heartbeats on each link.
func (n Control) WatchHeartbeats(ctx context.Context, h system.Heartbeat) error {
	return n.Change(ctx, chaos.AddWatch{Name: "heartbeat", Method: h.Method, Empty: h.Empty})
}

// Change makes all changes at one moment, or none if one of them is rejected.
func (n Control) Change(ctx context.Context, changes ...chaos.Change) error {
	_, err := n.Apply(ctx, changes...)
	return err
}

// EndTrigger removes a trigger and the faults that it added. It returns the last state of the trigger.
func (n Control) EndTrigger(ctx context.Context, name string) (chaos.Trigger, error) {
	t, err := n.Trigger(ctx, name)
	if err != nil {
		return t, err
	}
	if err := n.Change(ctx, chaos.RemoveTrigger{Name: name}); err != nil {
		return t, err
	}
	left, err := n.beginningWith(ctx, FiringsOf(name))
	for _, c := range left {
		if err := n.Change(ctx, c); err != nil && !network.IsGone(err) { // it may have ended by itself
			return t, err
		}
	}
	return t, err
}

// beginningWith returns the changes that end every fault whose name begins with prefix.
func (n Control) beginningWith(ctx context.Context, prefix string) (chaos.Changes, error) {
	var end chaos.Changes
	partitions, err := n.Partitions(ctx)
	if err != nil {
		return nil, err
	}
	for _, p := range partitions {
		if strings.HasPrefix(p.Name, prefix) {
			end = append(end, chaos.Heal{Name: p.Name})
		}
	}
	faults, err := n.Faults(ctx)
	if err != nil {
		return nil, err
	}
	for link, all := range faults {
		for _, f := range all {
			if strings.HasPrefix(f.Name, prefix) {
				end = append(end, chaos.RemoveFault{Link: link, Name: f.Name})
			}
		}
	}
	proxies, err := n.Proxies(ctx)
	for link, p := range proxies {
		for _, t := range p.Toxics {
			if strings.HasPrefix(t.Name, prefix) {
				end = append(end, chaos.RemoveToxic{Link: link, Name: t.Name})
			}
		}
	}
	return end, err
}

// ActiveFaults reports whether the proxy has an active partition (key "partition") or message fault (key "message").
func (n Control) ActiveFaults(ctx context.Context) (map[string]bool, error) {
	partitions, err := n.Partitions(ctx)
	if err != nil {
		return nil, err
	}
	faults, err := n.Faults(ctx)
	return map[string]bool{"partition": len(partitions) > 0, "message": len(faults) > 0}, err
}

// FiringsOf returns the common beginning of the names of the faults that a trigger adds.
func FiringsOf(trigger string) string { return trigger + "." }
