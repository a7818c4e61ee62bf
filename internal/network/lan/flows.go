package lan

// flow is one direction of a TCP connection, of the datagrams between two UDP ports, or of the fragments of one packet.
type flow struct {
	from, to         int
	protocol         byte
	fromPort, toPort uint16
	fragments        bool // fromPort is the packet's id
}

func flowOf(from, to int, f frame) flow {
	fromPort, toPort := f.ports()
	return flow{from: from, to: to, protocol: f.protocol(), fromPort: fromPort, toPort: toPort}
}

func (k flow) opposite() flow {
	k.from, k.to, k.fromPort, k.toPort = k.to, k.from, k.toPort, k.fromPort
	return k
}

// maxFlows bounds the memory of flows. A flow is forgotten only if so many others have carried a packet since its last one.
const maxFlows = 1 << 17

// flows remembers which flows are replies: they lead to the node that began the exchange.
type flows struct{ recent, older map[flow]bool }

// isReply reports whether a frame goes from the node that was called to its caller.
func (t *flows) isReply(from, to int, f frame) bool {
	fragments := flow{from: from, to: to, protocol: f.protocol(), fromPort: f.id(), fragments: true}
	reply := false
	switch {
	case f.continues():
		reply, _ = t.get(fragments)
		return reply
	case f.protocol() == icmp:
		reply = f.body()[0] != icmpEcho
	case f.protocol() == tcp || f.protocol() == udp:
		k, known := flowOf(from, to, f), false
		if reply, known = t.get(k); !known || f.opens() {
			reply = false
			t.put(k, false)
			t.put(k.opposite(), true)
		}
	}
	if f.hasMore() {
		t.put(fragments, reply)
	}
	return reply
}

func (t *flows) get(k flow) (reply, known bool) {
	if reply, known = t.recent[k]; known {
		return reply, true
	}
	if reply, known = t.older[k]; known {
		t.put(k, reply)
	}
	return reply, known
}

func (t *flows) put(k flow, reply bool) {
	if t.recent == nil || len(t.recent) >= maxFlows {
		t.recent, t.older = map[flow]bool{}, t.recent
	}
	t.recent[k] = reply
}
