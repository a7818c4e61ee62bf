package transport

import (
	"bytes"
	"math"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

// AppendMsgpack implements wire.Appender. It writes the same bytes as go-msgpack, which sorts the fields by name, except that
// Entries comes last: see requestHead.
func (a AppendEntriesArgs) AppendMsgpack(dst []byte) []byte {
	text := func(name, value string) { dst = wire.AppendString(wire.AppendString(dst, name), value) }
	number := func(name string, value uint64) { dst = wire.AppendUint(wire.AppendString(dst, name), value) }
	fields := 16
	if a.Lineage != "" {
		fields++
	}
	dst = wire.AppendMap(dst, fields)
	text("Address", a.Address)
	text("Cluster", a.Cluster)
	text("Directory", a.Directory)
	number("ElectionTimeout", a.ElectionTimeout)
	text("From", string(a.From))
	number("HeartbeatInterval", a.HeartbeatInterval)
	number("LeaderCommit", uint64(a.LeaderCommit))
	text("LeaderID", string(a.LeaderID))
	text("LeaderURL", a.LeaderURL)
	if a.Lineage != "" {
		text("Lineage", a.Lineage)
	}
	number("PrevLogIndex", uint64(a.PrevLogIndex))
	number("PrevLogTerm", uint64(a.PrevLogTerm))
	text("ReadMode", a.ReadMode)
	number("Term", uint64(a.Term))
	text("To", string(a.To))
	text("ToDirectory", a.ToDirectory)
	return appendLog(wire.AppendString(dst, "Entries"), a.Entries)
}

func appendLog(dst []byte, entries []protocol.Entry) []byte {
	if entries == nil {
		return wire.AppendBytes(dst, nil)
	}
	dst = wire.AppendArray(dst, len(entries))
	for _, e := range entries { // 0x84 begins a map of four pairs, and 0xa4 a string of four bytes
		dst = wire.AppendBytes(append(dst, "\x84\xa4Data"...), e.Data)
		dst = wire.AppendUint(append(dst, "\xa5Index"...), uint64(e.Index))
		dst = wire.AppendUint(append(dst, "\xa4Kind"...), uint64(e.Kind))
		dst = wire.AppendUint(append(dst, "\xa4Term"...), uint64(e.Term))
	}
	return dst
}

// ParseMsgpack implements wire.Parser. The data of all entries shares one allocation.
func (a *AppendEntriesArgs) ParseMsgpack(body []byte) bool {
	c := wire.NewCursor(bytes.Clone(body))
	for range c.Map() {
		switch string(c.Bytes()) {
		case "Address":
			a.Address = string(c.Bytes())
		case "Cluster":
			a.Cluster = string(c.Bytes())
		case "Directory":
			a.Directory = string(c.Bytes())
		case "ElectionTimeout":
			a.ElectionTimeout = c.Uint()
		case "Entries":
			if a.Entries != nil { // go-msgpack merges a repeated field into the first
				return false
			}
			a.Entries = parseLog(c)
		case "From":
			a.From = protocol.NodeID(c.Bytes())
		case "HeartbeatInterval":
			a.HeartbeatInterval = c.Uint()
		case "LeaderCommit":
			a.LeaderCommit = protocol.Index(c.Uint())
		case "LeaderID":
			a.LeaderID = protocol.NodeID(c.Bytes())
		case "LeaderURL":
			a.LeaderURL = string(c.Bytes())
		case "Lineage":
			a.Lineage = string(c.Bytes())
		case "PrevLogIndex":
			a.PrevLogIndex = protocol.Index(c.Uint())
		case "PrevLogTerm":
			a.PrevLogTerm = protocol.Term(c.Uint())
		case "ReadMode":
			a.ReadMode = string(c.Bytes())
		case "Term":
			a.Term = protocol.Term(c.Uint())
		case "To":
			a.To = protocol.NodeID(c.Bytes())
		case "ToDirectory":
			a.ToDirectory = string(c.Bytes())
		default:
			return false
		}
	}
	return c.Done()
}

func parseLog(c *wire.Cursor) []protocol.Entry {
	count := c.Array()
	if count == 0 {
		return nil
	}
	entries := make([]protocol.Entry, count)
	for i := range entries {
		e := &entries[i]
		for range c.Map() {
			switch string(c.Bytes()) {
			case "Data":
				e.Data = c.Bytes()
			case "Index":
				e.Index = protocol.Index(c.Uint())
			case "Kind":
				kind := c.Uint()
				if e.Kind = protocol.EntryKind(kind); kind > math.MaxUint8 {
					c.Fail()
				}
			case "Term":
				e.Term = protocol.Term(c.Uint())
			default:
				c.Fail()
			}
		}
	}
	return entries
}
