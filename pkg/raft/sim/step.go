package sim

import (
	"fmt"
	"strings"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Step is one thing that happened in a run. Options.Trace gets all steps in their order.
type Step struct {
	At   time.Duration   // since the start of the run
	Node protocol.NodeID // where it happened; empty: it concerns the whole cluster
	What Happening
}

// Happening is what a step is about: one of the types below, or a *Failure. String returns one line, in which t4 is term 4
// and 4.7 the entry of term 4 at index 7.
type Happening interface{ fmt.Stringer }

// Delivery is a message that arrived at a node, or was lost on the way to it.
type Delivery struct {
	protocol.Message
	Sent    time.Duration
	Lost    bool
	promise promise // what a positive reply says
}

// Changed is an event of a node's protocol.
type Changed struct{ protocol.Event }

// Started is a node that starts from what its disk holds.
type Started struct{ protocol.State }

// Stopped is the end of a node's process.
type Stopped struct{ Reason string }

// Asked is a client's request for an operation. The field Again is true for a retry.
type Asked struct {
	Client int
	Operation
	Again bool
}

// Answered is a node's reply to a client. Without a Node in the step, the client got no reply in time.
type Answered struct {
	Client int
	Operation
	Result string
}

// Faulted is a fault that began or ended.
type Faulted struct {
	Fault string
	Ended bool
}

// Phase marks the start of a new phase of the run.
type Phase string

func (s Started) String() string {
	text := fmt.Sprintf("up t%d, log %s", s.Term, span(s.Entries))
	if s.VotedFor != "" {
		text += ", votes " + string(s.VotedFor)
	}
	return text
}

func (s Stopped) String() string { return "down, " + s.Reason }

func (a Asked) String() string {
	switch {
	case a.Again:
		return fmt.Sprintf("c%d again #%d", a.Client, a.ID)
	case a.Value != "":
		return fmt.Sprintf("c%d %s %s %q #%d", a.Client, a.Kind, a.Key, a.Value, a.ID)
	case a.Key != "":
		return fmt.Sprintf("c%d %s %s #%d", a.Client, a.Kind, a.Key, a.ID)
	}
	return fmt.Sprintf("c%d %s #%d", a.Client, a.Kind, a.ID)
}

func (a Answered) String() string { return fmt.Sprintf("c%d #%d %s", a.Client, a.ID, a.Result) }

func (f Faulted) String() string {
	if f.Ended {
		return f.Fault + " ends"
	}
	return f.Fault
}

func (p Phase) String() string { return string(p) }

// String implements Happening.
func (f *Failure) String() string {
	first, _, _ := strings.Cut(f.Message, "\n")
	return f.Check + ": " + first
}

func (c Changed) String() string {
	switch e := c.Event.(type) {
	case protocol.RoleChanged:
		if e.To == protocol.Leader {
			return fmt.Sprintf("LEADS t%d", e.Term)
		}
		return fmt.Sprintf("%v t%d", e.To, e.Term)
	case protocol.VoteCast:
		return fmt.Sprintf("votes %s t%d", e.Candidate, e.Term)
	case protocol.EntriesAppended:
		return "append " + span(e.Entries)
	case protocol.EntriesDurable:
		return fmt.Sprintf("synced up to %d", e.Last)
	case protocol.LogTruncated:
		return fmt.Sprintf("truncate from %d", e.From)
	case protocol.EntriesCommitted:
		return fmt.Sprintf("commit %v", e.Last)
	case protocol.SnapshotSaved:
		return fmt.Sprintf("snapshot %v", e.Meta.Position)
	case protocol.SnapshotInstalled:
		return fmt.Sprintf("installed %v", e.Meta.Position)
	case protocol.ConfigurationChanged:
		return fmt.Sprintf("members %v", e.Configuration)
	}
	return fmt.Sprintf("%T", c.Event)
}

func (d Delivery) String() string {
	switch b := d.Body.(type) {
	case protocol.RequestVoteRequest:
		return fmt.Sprintf("%s, last %s", d.summary(), at(b.LastLogTerm, b.LastLogIndex))
	case protocol.AppendEntriesRequest:
		return fmt.Sprintf("%s, prev %s, commit %d", d.summary(), at(b.PrevLogTerm, b.PrevLogIndex), b.LeaderCommit)
	}
	return d.summary()
}

// summary describes the message briefly enough for an arrow in a diagram.
func (d Delivery) summary() string {
	switch b := d.Body.(type) {
	case protocol.RequestVoteRequest:
		name := "RequestVote"
		if b.PreVote {
			name = "PreVote"
		}
		return fmt.Sprintf("%s t%d", name, b.Term)
	case protocol.AppendEntriesRequest:
		if len(b.Entries) == 0 {
			return fmt.Sprintf("heartbeat t%d", b.Term)
		}
		return fmt.Sprintf("AppendEntries t%d %s", b.Term, span(b.Entries))
	case protocol.InstallSnapshotRequest:
		return fmt.Sprintf("InstallSnapshot t%d %s", b.Term, at(b.LastIncludedTerm, b.LastIncludedIndex))
	case protocol.TimeoutNowRequest:
		return fmt.Sprintf("TimeoutNow t%d", b.Term)
	case protocol.ConfirmLeaderRequest:
		return fmt.Sprintf("ConfirmLeader t%d", b.Term)
	case protocol.ReadIndexRequest:
		return "ReadIndex"
	}
	return d.replyString()
}

func (d Delivery) replyString() string {
	yes := func(yes bool, text string) string {
		if yes {
			return text
		}
		return "no " + text
	}
	switch b := d.Body.(type) {
	case protocol.RequestVoteReply:
		name := "pre-vote"
		if d.promise.vote {
			name = "vote"
		}
		return yes(b.VoteGranted, fmt.Sprintf("%s t%d", name, b.Term))
	case protocol.AppendEntriesReply:
		switch {
		case b.ConflictIndex > 0:
			return fmt.Sprintf("conflict %d t%d", b.ConflictIndex, b.Term)
		case !b.Success:
			return fmt.Sprintf("refused t%d", b.Term)
		case d.promise.heartbeat:
			return fmt.Sprintf("heartbeat ok t%d", b.Term)
		}
		return fmt.Sprintf("ok %d t%d", d.promise.index, b.Term)
	case protocol.InstallSnapshotReply:
		return fmt.Sprintf("snapshot ok t%d", b.Term)
	case protocol.TimeoutNowReply:
		return fmt.Sprintf("TimeoutNow ok t%d", b.Term)
	case protocol.ConfirmLeaderReply:
		if b.Term == d.promise.term {
			return fmt.Sprintf("confirmed t%d", b.Term)
		}
		return fmt.Sprintf("not confirmed t%d", b.Term)
	case protocol.ReadIndexReply:
		if b.Success {
			return fmt.Sprintf("ReadIndex %d", b.ReadIndex)
		}
		return "no ReadIndex"
	}
	return fmt.Sprintf("%T", d.Body)
}

// at names an entry; index 0 has none.
func at(term protocol.Term, index protocol.Index) string {
	if index == 0 {
		return "none"
	}
	return protocol.Position{Term: term, Index: index}.String()
}

// span names entries, with one range for each term: 2.5 3.6..9.
func span(entries []protocol.Entry) string {
	var parts []string
	for i := 0; i < len(entries); {
		j := i
		for j+1 < len(entries) && entries[j+1].Term == entries[i].Term {
			j++
		}
		part := entries[i].Position().String()
		if i < j {
			part += fmt.Sprintf("..%d", entries[j].Index)
		}
		parts = append(parts, part)
		i = j + 1
	}
	if len(parts) == 0 {
		return "none"
	}
	return strings.Join(parts, " ")
}
