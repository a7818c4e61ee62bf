package fault

import (
	"time"

	"whitewater/internal/network"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/stream"
	toxics "whitewater/pkg/chaos/toxic"
)

// cutClients separates the clients from nodes. Most often only the replies are lost: the system then does the work, and a client asks again.
func cutClients(e *stage.Episode) {
	p := &Partition{Groups: []selector.Selector{calledNodes(e), selector.Of(selector.Clients)}}
	switch e.IntN(4) {
	case 0, 1:
		p.OneWay = chaos.OneWayPackets
	case 2:
		p.Mode = chaos.ModeRefuse
	}
	e.Start(p)
	e.Pause(0.3, 1.5)
}

// disturbClients delays the requests or replies of clients, or loses some of their packets.
func disturbClients(e *stage.Episode) {
	t := &Toxic{
		Ends: Ends{From: selector.Of(selector.Clients)}, Type: toxics.Latency,
		Stream: stage.OneOf(e.Dice, "", stream.Upstream.String(), stream.Downstream.String()),
	}
	// The proxy would lose a part of a stream, which TCP never does.
	if e.System.Network().Has(network.Packets) && e.Chance(0.3) {
		t.Type, t.Attributes = toxics.PacketLoss, map[string]float64{"loss_rate": stage.OneOf(e.Dice, 0.2, 0.5)}
	} else {
		latency := float64(e.Between(0.05, 1) / time.Millisecond)
		t.Attributes = map[string]float64{"latency": latency, "jitter": latency}
	}
	e.Start(t)
	e.Pause(0.3, 1.5)
}

// calledNodes draws nodes that clients probably call. Among unlike nodes, some may serve no client, and a cut would hit nothing.
func calledNodes(e *stage.Episode) selector.Selector {
	called := func(i int) bool { return e.System.Serves(i) && len(e.System.Roles.Of(i).Nodes) == 0 }
	if !e.Unlike && (len(e.System.Roles) == 0 || stage.EveryTarget(e.System, called)) && !e.System.Client.FollowLeader && e.Chance(0.5) {
		return selector.Of(e.Bind())
	}
	e.Target = selector.All
	return selector.Of(selector.All)
}
