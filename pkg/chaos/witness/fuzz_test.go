package witness

import (
	"testing"
	"time"

	"whitewater/pkg/chaos/link"
	"whitewater/pkg/wire"
)

// cutBody splits stream after its first value. If that value is malformed, the body is the whole stream.
func cutBody(stream []byte) (body, rest []byte) {
	rest, _, ok := wire.Skip(stream)
	if !ok {
		return stream, nil
	}
	return stream[:len(stream)-len(rest)], rest
}

// FuzzWitness: whatever frames come, nothing panics and nothing grows past its limits.
func FuzzWitness(f *testing.F) {
	for m := range byte(methods) {
		var stream []byte
		for i, node := range []string{"n1", "n3", "n4", "n1"} {
			stream = pack(stream, fields{
				"Cluster": "c", "From": node, "To": "n2", "Term": max(i, 1), "LeaderID": node, "CandidateID": node,
				"PreVote": false, "LeaderCommit": 4, "Entries": []any{entry(1, 1, node)},
			})
			stream = pack(stream, fields{"Term": max(i, 1), "VoteGranted": true, "Success": true, "Directory": "d"})
		}
		f.Add([]byte{m, m, m, m}, stream)
	}
	f.Fuzz(func(t *testing.T, calls, stream []byte) {
		w := newWitness(Options{Limits: Limits{Clusters: 2, Nodes: 3, Terms: 2, Entries: 2, Findings: 1}})
		for _, m := range calls[:min(len(calls), 16)] {
			name := methodNames()[m%byte(methods)]
			var request, reply []byte
			request, stream = cutBody(stream)
			reply, stream = cutBody(stream)
			c := w.Open(link.ObservedConnection{Link: "l", Number: 1})
			frame := func(kind wire.Kind, direction string, body []byte, note any) *link.ObservedFrame {
				return &link.ObservedFrame{
					Frame:     wire.Frame{Kind: kind, Body: body, Raw: body, Err: []byte{0xc0}},
					Direction: direction, Method: name, At: time.Now(), Note: note,
				}
			}
			note := c.Received(frame(wire.Request, upstream, request, nil))
			c.Forwarding(note)
			c.Received(frame(wire.Response, "downstream", reply, note))
			c.Closed()
		}
		r := w.Report()
		for _, c := range r.Clusters {
			if len(c.Nodes) > 3 || len(c.Leaders) > 2 || c.Entries > 2 {
				t.Errorf("%+v", c)
			}
		}
		if len(r.Clusters) > 2 || len(r.Findings) > len(Rules()) {
			t.Errorf("%d clusters, %d findings", len(r.Clusters), len(r.Findings))
		}
	})
}
