package witness

import (
	"fmt"

	"whitewater/pkg/chaos/link"
)

// noteTerm records the highest term that n has sent. A node persists its term before sending it, so a restart cannot lower it.
func (n *node) noteTerm(conn *connection, f *link.ObservedFrame, term uint64) {
	if term > n.term || n.by == nil {
		n.term, n.by = term, conn.see(f).field(f, "Term")
	}
}

// forwarding runs just before a request is forwarded. It records the highest term that the called node has sent so far. The reply must not
// have a lower term. If the request is duplicated, only the first copy sets this term, because the reply may answer that copy.
func (c *cluster) forwarding(a *pending) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if a.forwarded {
		return
	}
	a.forwarded = true
	if m := c.nodes[a.to]; m != nil && m.current != nil {
		a.of, a.floor, a.floorBy = m.current, m.current.term, m.current.by
	}
}

// checkTerm checks that terms never decrease (§5.1). If a node sent term t before it received a request, its reply must have term t or
// higher.
func (c *cluster) checkTerm(conn *connection, f *link.ObservedFrame, a *pending, from *node, term uint64) {
	switch {
	case a.of != nil && a.of != from:
		c.w.counts.skip(skippedTerms) // the data directory has changed, so it is another node
	case a.of != nil && term < a.floor:
		c.w.findings.add(Finding{
			Rule: RuleTerm, Cluster: c.id, Node: from.name, Term: term,
			Summary: fmt.Sprintf("%s replies in term %d, but was in term %d before it got the request", from.name, term, a.floor),
			Message: conn.see(f).field(f, "Term").shown(), Earlier: a.floorBy.shown(),
		})
	}
}
