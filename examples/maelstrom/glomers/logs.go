package main

import "encoding/json"

const linKV = "lin-kv"

// serveLogs keeps each log as one list, in which the offset of a message is its position.
func (s *server) serveLogs(m message) {
	switch b := m.Body; b.Type {
	case "send":
		messages := update(s.node, linKV, "log "+b.Key, func(old []json.RawMessage) []json.RawMessage { return append(old, b.Msg) })
		s.reply(m, fields{"offset": len(messages) - 1})
	case "poll":
		polled := map[string][][2]any{}
		for key, from := range b.Offsets {
			for offset, message := range read[[]json.RawMessage](s.node, linKV, "log "+key) {
				if offset >= from {
					polled[key] = append(polled[key], [2]any{offset, message})
				}
			}
		}
		s.reply(m, fields{"msgs": polled})
	case "commit_offsets":
		for key, offset := range b.Offsets {
			update(s.node, linKV, "committed "+key, func(old int) int { return max(old, offset) })
		}
		s.reply(m, fields{})
	case "list_committed_offsets":
		offsets := map[string]int{}
		for _, key := range b.Keys {
			offsets[key] = read[int](s.node, linKV, "committed "+key)
		}
		s.reply(m, fields{"offsets": offsets})
	default:
		const notSupported = 10
		s.send(m.Src, fields{"type": "error", "code": notSupported, "text": "no challenge has " + b.Type, "in_reply_to": b.MsgID})
	}
}
