package main

const seqKV = "seq-kv"

// add changes the node's own share of the counter.
func (s *server) add(delta int) {
	update(s.node, seqKV, s.name, func(share int) int { return share + delta })
}

// count returns the sum of all shares. A read of seq-kv may be old, but not older than the node's last change of any key.
func (s *server) count() (sum int) {
	s.call(seqKV, fields{"type": "write", "key": "refresh", "value": s.unique()})
	for _, node := range s.nodes {
		sum += read[int](s.node, seqKV, node)
	}
	return sum
}
