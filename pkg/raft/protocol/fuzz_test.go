package protocol

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"
)

// FuzzReceive: whatever its peers send, a node does not panic and keeps its invariants. It may stop with an error.
func FuzzReceive(f *testing.F) {
	for seed := range byte(16) {
		input := make([]byte, 200)
		_, _ = rand.NewChaCha8([32]byte{seed}).Read(input) // it never fails
		f.Add(seed%2 == 0, input)
	}
	f.Fuzz(func(t *testing.T, leads bool, input []byte) {
		n := newTestNode(t, "n1", 3, func(o *Options) { o.DisablePreVote = leads })
		z := &fuzzedNode{Node: n, input: input[:min(len(input), 400)]}
		if leads {
			elect(t, n)
		}
		for len(z.input) > 0 {
			before := n.Checkpoint()
			out := z.step()
			if out.Err != nil {
				return
			}
			if err := n.Check(before); err != nil {
				t.Fatalf("%v; the last message was %#v", err, z.last)
			}
			z.requests = append(z.requests, slices.DeleteFunc(out.Send, func(m Message) bool { return IsReply(m.Body) })...)
			z.chunks = append(z.chunks, out.Chunks...)
		}
	})
}

// fuzzedNode is a node whose peers, clients and disk follow the fuzzer's input.
type fuzzedNode struct {
	*Node
	input    []byte    // the bytes that are not used yet
	requests []Message // sent by the node and not answered
	chunks   []Chunk   // received by the node and not stored
	last     Message   // the last one that the node received
}

// choose uses one byte of the input to select an option. At the end of the input it selects the first.
func choose[T any](z *fuzzedNode, options ...T) T {
	if len(z.input) == 0 {
		return options[0]
	}
	i := int(z.input[0]) % len(options)
	z.input = z.input[1:]
	return options[i]
}

// step gives the node one input.
func (z *fuzzedNode) step() (out Output) {
	switch choose(z, "request", "reply", "replicate", "store", "apply", "tick", "propose", "read", "transfer") {
	case "request":
		body := choose[Body](z, AppendEntriesRequest{}, RequestVoteRequest{}, ConfirmLeaderRequest{},
			ReadIndexRequest{}, InstallSnapshotRequest{}, TimeoutNowRequest{})
		out = z.receive(z.sender(), 1, body)
	case "reply":
		if len(z.requests) > 0 {
			m := choose(z, z.requests...)
			z.requests = slices.DeleteFunc(z.requests, func(r Message) bool { return r.RequestID == m.RequestID })
			out = z.receive(m.To, m.RequestID, emptyReply(m.Body, Identity{}, 0))
		}
	case "replicate":
		out = z.Replicate(z.now.Add(50*time.Millisecond), z.sender())
	case "store":
		out = z.store()
	case "apply":
		out = z.apply()
	case "tick":
		out = z.Tick(z.now.Add(z.opts.ElectionTimeout))
	case "propose":
		_, out, _ = z.Propose(z.now, []byte("x")) // only a leader accepts it
	case "read":
		out = z.Read(z.now, uint64(len(z.input)))
	case "transfer":
		out, _ = z.Transfer(z.now, z.sender()) // only a leader accepts it
	}
	return out
}

// store finishes the oldest write of the log, or else stores the oldest chunk.
func (z *fuzzedNode) store() Output {
	switch {
	case len(z.disk.pending) > 0:
		return z.Persisted(z.now, z.disk.pending[0].number)
	case len(z.chunks) > 0:
		chunk := z.chunks[0]
		z.chunks = z.chunks[1:]
		return z.ChunkStored(chunk, 0, choose(z, true, false))
	}
	return Output{}
}

// apply applies what is committed. If there is nothing to apply, it takes a snapshot.
func (z *fuzzedNode) apply() Output {
	switch snapshot, entries := z.Committed(4); {
	case !snapshot.IsZero():
		z.Applied(snapshot.Index)
	case len(entries) > 0:
		z.Applied(entries[len(entries)-1].Index)
	default:
		if at, ok := z.SnapshotAt(z.AppliedIndex()); ok {
			return z.SnapshotStored(at)
		}
	}
	return Output{}
}

// sender selects a member, a node outside the cluster, the node itself, or an empty id.
func (z *fuzzedNode) sender() NodeID {
	return choose[NodeID](z, "n2", "n3", "n2", "n3", "n4", "n1", "")
}

// receive builds a message of the same type as kind, fills it from the input, and delivers it.
func (z *fuzzedNode) receive(from NodeID, requestID uint64, kind Body) Output {
	z.last = Message{From: from, To: "n1", RequestID: requestID}
	body := reflect.New(reflect.TypeOf(kind)).Elem()
	z.fill(body)
	z.last.Body = body.Interface().(Body)
	return z.Receive(z.now, z.last)
}

// fill sets the fields of a struct. Terms and indexes are close to the node's own or extreme, because the node rejects most others early.
func (z *fuzzedNode) fill(v reflect.Value) {
	last := z.log.last()
	for i := range v.NumField() {
		switch field := v.Field(i).Addr().Interface().(type) {
		case *Term:
			*field = choose(z, z.Term(), z.Term()+1, last.Term, z.Term()-1, 0, 1, MaxTerm)
		case *Index:
			*field = choose(z, last.Index, last.Index+1, last.Index+2, last.Index-1, z.commitIndex, 0, 1, 1<<62, 1<<63, ^Index(0))
		case *int64:
			*field = choose[int64](z, 0, 1, -1, 1<<63-1)
		case *bool:
			*field = choose(z, true, false)
		case *NodeID:
			*field = choose(z, z.last.From, z.last.From, z.last.From, "n3")
		case *string: // a directory, a URL or a configuration
			*field = choose(z, "", "", "", "a", string(z.configuration()))
		case *Identity:
			*field = choose(z, Identity{}, Identity{Directory: "a", Address: "a:1"}, Identity{Directory: "\xff", Address: "\xff"})
		case *EntryKind:
			*field = choose(z, EntryCommand, EntryNoop, EntryConfiguration)
		case *[]byte:
			*field = z.configuration()
		case *[]Entry:
			*field = make([]Entry, choose(z, 0, 1, 2))
			for i := range *field {
				z.fill(reflect.ValueOf(&(*field)[i]).Elem())
			}
		}
	}
}

// configuration selects an encoded configuration.
func (z *fuzzedNode) configuration() []byte {
	return configurationOf(choose(z, "n1", "n2 n3", "n1=learner n2", "joint: n1=leaving n2 n4=joining")).Encode()
}
