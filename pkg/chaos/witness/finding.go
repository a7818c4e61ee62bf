package witness

import (
	"bytes"
	"encoding/hex"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/pkg/chaos/link"
	"whitewater/pkg/wire"
)

// The rules.
const (
	RuleOneLeader    = "one-leader"
	RuleOneVote      = "one-vote"
	RuleTerm         = "term"
	RuleEntries      = "entries"
	RuleLeaderCommit = "leader-commit"
	RuleHeartbeats   = "heartbeats"
)

// Rules returns the names of all rules.
func Rules() []string {
	return []string{RuleOneLeader, RuleOneVote, RuleTerm, RuleEntries, RuleLeaderCommit, RuleHeartbeats}
}

// Finding is a message that breaks a rule.
type Finding struct {
	Rule    string    `json:"rule"`
	Cluster string    `json:"cluster"`
	Node    string    `json:"node,omitempty"`
	Term    uint64    `json:"term,omitempty"`
	Index   uint64    `json:"index,omitempty"`
	Summary string    `json:"summary"`         // one line
	Message *Sighting `json:"message"`         // the message that breaks the rule
	Earlier *Sighting `json:"earlier"`         // the message that it contradicts
	Times   []int64   `json:"times,omitempty"` // CLOCK_MONOTONIC ns of the heartbeats
}

// Sighting is a message as the proxy received it.
type Sighting struct {
	Time       time.Time `json:"time"`
	Mono       int64     `json:"mono"` // CLOCK_MONOTONIC, ns
	Link       string    `json:"link"`
	Connection uint64    `json:"connection"` // counts the connections of the link, from 1
	Direction  string    `json:"direction"`
	Kind       string    `json:"kind"`
	Method     string    `json:"method"`
	ID         uint32    `json:"id"`               // the id that the client gave the call
	Bytes      string    `json:"bytes,omitempty"`  // the first bytes of the frame, in hex
	Length     int       `json:"length,omitempty"` // the size of the whole frame in bytes
	Field      *Field    `json:"field,omitempty"`  // the field that the rule is about
}

// Field is a part of a frame.
type Field struct {
	Name   string `json:"name"`
	Offset int    `json:"offset,omitempty"` // where the value begins in the frame
	Bytes  string `json:"bytes"`            // the first bytes of the value, in hex
	Length int    `json:"length"`           // the size of the whole value in bytes
}

const (
	maxFrameBytes = 256 // a sighting keeps this many bytes of a frame
	maxFieldBytes = 64  // a sighting keeps this many bytes of a field
)

// sighting is the compact form of a Sighting.
type sighting struct {
	link       string
	connection uint64
	direction  string
	kind       wire.Kind
	method     string
	id         uint32
	at         time.Time
	length     int
	bytes      []byte

	name        string
	offset      int
	fieldLength int
	fieldBytes  []byte
}

// see copies the parts of a message that a finding needs.
func (c *connection) see(f *link.ObservedFrame) *sighting {
	s := &sighting{}
	s.take(c, f)
	return s
}

// take is like see, but reuses the memory of an existing sighting.
func (s *sighting) take(c *connection, f *link.ObservedFrame) {
	s.link, s.connection, s.direction, s.kind, s.method, s.id, s.at = c.info.Link, c.info.Number, f.Direction, f.Kind, f.Method, f.ClientID, f.At
	s.length = len(f.Raw)
	s.bytes = append(s.bytes[:0], f.Raw[:min(len(f.Raw), maxFrameBytes)]...)
	s.name, s.fieldBytes = "", s.fieldBytes[:0]
}

// field adds the field that the rule is about.
func (s *sighting) field(f *link.ObservedFrame, name string) *sighting {
	if value, ok := wire.Field(f.Body, name); ok {
		s.part(f, name, value)
	}
	return s
}

// entry adds the log entry that the rule is about.
func (s *sighting) entry(f *link.ObservedFrame, raw []byte) *sighting {
	s.part(f, "Entries", raw)
	return s
}

func (s *sighting) part(f *link.ObservedFrame, name string, value []byte) {
	s.name, s.offset, s.fieldLength = name, offsetOf(f.Raw, name, value), len(value)
	s.fieldBytes = append(s.fieldBytes[:0], value[:min(len(value), maxFieldBytes)]...)
}

// offsetOf returns where a value begins in the frame. name is the field that holds the value, directly or in an array.
func offsetOf(raw []byte, name string, value []byte) int {
	at := bytes.Index(raw, []byte(name))
	if at < 0 {
		return 0
	}
	from := at + len(name)
	return max(0, from+bytes.Index(raw[from:], value))
}

func (s *sighting) shown() *Sighting {
	if s == nil {
		return nil
	}
	out := &Sighting{
		Time: s.at, Mono: monotonic(s.at), Link: s.link, Connection: s.connection, Direction: s.direction, Kind: s.kind.String(),
		Method: s.method, ID: s.id, Bytes: hex.EncodeToString(s.bytes), Length: s.length,
	}
	if s.name != "" {
		out.Field = &Field{Name: s.name, Offset: s.offset, Bytes: hex.EncodeToString(s.fieldBytes), Length: s.fieldLength}
	}
	return out
}

// monotonic returns t on CLOCK_MONOTONIC, in ns.
func monotonic(t time.Time) int64 {
	var now unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &now) // fails for clocks that do not exist
	return now.Nano() - int64(time.Since(t))
}

// findings keeps the first findings of each rule, and counts all.
type findings struct {
	found func(Finding)
	limit int

	mu    sync.Mutex // guards kept, count
	kept  []Finding
	count map[string]uint64
}

func newFindings(found func(Finding), limit int) *findings {
	if found == nil {
		found = func(Finding) {}
	}
	return &findings{found: found, limit: limit, count: make(map[string]uint64)}
}

func (d *findings) add(f Finding) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.count[f.Rule]++
	if d.count[f.Rule] <= uint64(d.limit) {
		d.kept = append(d.kept, f)
		d.found(f)
	}
}

func (d *findings) clear() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.kept = nil
	clear(d.count)
}

// state returns the findings that were kept, and how often each rule was broken.
func (d *findings) state() (kept []Finding, count map[string]uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	count = make(map[string]uint64)
	for _, rule := range Rules() {
		count[rule] = d.count[rule]
	}
	return append([]Finding{}, d.kept...), count
}
