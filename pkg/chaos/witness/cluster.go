package witness

import (
	"slices"
	"strings"
	"sync"

	"whitewater/pkg/chaos/link"
)

// cluster holds what the witness has learned from the messages of one cluster.
type cluster struct {
	id string
	w  *Witness

	mu      sync.Mutex // guards the fields below, and the fields of the types `node` and `pending`
	closed  bool       // Clear was called: messages are ignored
	nodes   map[string]*member
	known   int // number of nodes
	leaders leaders
	entries entries
}

// member groups the nodes that have the same name. There are several if the member restarted with a new data directory.
type member struct {
	name    string
	nodes   []*node
	current *node // the sender of the last message
}

// node is a member with one data directory.
type node struct {
	name, directory string
	term            uint64    // the highest term that the node has sent
	by              *sighting // the message with that term
	votes           votes
}

func newCluster(id string, w *Witness) *cluster {
	return &cluster{id: id, w: w, nodes: make(map[string]*member), entries: newEntries(w.limits.Entries)}
}

// close makes c ignore further messages. Connections can still refer to c after Witness.Clear.
func (c *cluster) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
}

// request checks a request, and returns what is needed to check its reply.
func (c *cluster) request(conn *connection, f *link.ObservedFrame, method method, m *message) *pending {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return nil
	}
	from := c.sender(m.from, m.directory)
	to := c.member(m.to)
	if from == nil || to == nil {
		c.w.counts.ignore(ignoredLimit)
		return nil
	}
	if !m.preVote {
		from.noteTerm(conn, f, m.term)
	}
	a := &pending{
		method: method, heartbeat: method == appendEntries && len(conn.sums) == 0, cluster: c,
		from: from.name, to: to.name, term: m.term, preVote: m.preVote,
	}
	switch {
	case method == requestVote && !m.preVote:
		c.checkVote(conn, f, from, vote{term: m.term, candidate: from.name, own: true})
	case method != requestVote && method != readIndex && len(m.leader) > 0:
		c.checkLeader(conn, f, m.term, m.leader)
	}
	c.checkEntries(conn, f)
	return a
}

// reply checks m, the reply to the pending request a.
func (c *cluster) reply(conn *connection, f *link.ObservedFrame, a *pending, m *message) {
	c.mu.Lock()
	defer c.mu.Unlock()
	directory := conn.callee // taken from the connection, because replies to ReadIndex do not contain the directory
	if c.closed || a.method == readIndex && directory == "" {
		return
	}
	from := c.sender([]byte(a.to), []byte(directory))
	if from == nil {
		c.w.counts.ignore(ignoredLimit)
		return
	}
	if !m.isRefusal() {
		c.checkTerm(conn, f, a, from, m.term)
	}
	from.noteTerm(conn, f, m.term)
	if a.method == requestVote && !a.preVote && m.granted {
		c.checkVote(conn, f, from, vote{term: a.term, candidate: a.from})
	}
}

// sender finds or creates the node with this name and data directory. It returns nil if that would exceed Limits.Nodes.
func (c *cluster) sender(name, directory []byte) *node {
	m := c.member(name)
	switch {
	case m == nil:
		return nil
	case m.current != nil && m.current.directory == string(directory):
		return m.current
	}
	i := slices.IndexFunc(m.nodes, func(n *node) bool { return n.directory == string(directory) })
	if i < 0 {
		if c.known >= c.w.limits.Nodes {
			return nil
		}
		c.known++
		i = len(m.nodes)
		m.nodes = append(m.nodes, &node{name: m.name, directory: string(directory), votes: votes{limit: c.w.limits.Terms}})
	}
	m.current = m.nodes[i]
	return m.current
}

// member finds or creates the member with this name. It returns nil if that would exceed Limits.Nodes.
func (c *cluster) member(name []byte) *member {
	m := c.nodes[string(name)]
	if m == nil && len(c.nodes) < c.w.limits.Nodes {
		m = &member{name: string(name)}
		c.nodes[m.name] = m
	}
	return m
}

// sorted returns the nodes, sorted by name and directory.
func (c *cluster) sorted() []*node {
	var all []*node
	for _, m := range c.nodes {
		all = append(all, m.nodes...)
	}
	slices.SortFunc(all, func(a, b *node) int {
		if a.name != b.name {
			return strings.Compare(a.name, b.name)
		}
		return strings.Compare(a.directory, b.directory)
	})
	return all
}
