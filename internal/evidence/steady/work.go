package steady

import "maps"

// work tells whether the system has done anything between two tries of a check, or whether only time has passed.
type work struct {
	usual, current signatures // nil before the last checks
	skipped        bool
	wrote          bool // a worker has made a write that it does not make without load
}

// printed is the name of the signature that stands for a node's output.
const printed = "\x00printed"

// BeginChecks says that the last checks begin. Requests that the system makes without load are no work.
func (t *Tracker) BeginChecks() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.work = work{usual: maps.Clone(t.idleRequests), current: signatures{}}
}

// BeginSkip says that time is about to be skipped. Whatever has happened since the last call is no longer news.
func (t *Tracker) BeginSkip() {
	t.mu.Lock()
	defer t.mu.Unlock()
	usual := maps.Clone(t.idleRequests)
	maps.Copy(usual, t.work.current)
	t.work = work{usual: usual, current: signatures{}, skipped: true}
}

// NotePrinted says that a node has printed something.
func (t *Tracker) NotePrinted(node string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.work.current != nil {
		t.work.current.add(signature{from: t.serviceOf(node), name: printed})
	}
}

func (t *Tracker) noteWork(one signature, r Request) {
	if t.work.current == nil {
		return
	}
	if one.from == "" {
		t.removals.noteRequestOfCheck(r)
	}
	if one.from != "" || r.Answer == Served { // it is no progress if a check finds less than before
		t.work.current.add(one)
	}
	if r.Answer != Served {
		return
	}
	isWorker := one.from != "" && !t.nodes[r.From].called
	if isWorker && r.Writes && !t.idleRequests[one] {
		t.work.wrote = true
	}
	actsByItself := isWorker || len(t.learned[one.from].Polls) > 0
	if r.Removes && !actsByItself {
		t.removals.count++
	}
}

// Work reports whether anything new has happened since BeginChecks or BeginSkip. It also returns how many requests of a check, or of
// the servers that it may have called, have removed data since BeginTry. "called" has the nodes that the check's packets went to.
func (t *Tracker) Work(called []string) (happened bool, removed int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for one := range t.work.current {
		followsFromCheck := one.from == "" || one.name == printed
		if !t.work.usual[one] && (t.work.skipped || !followsFromCheck) {
			return true, t.removedByCheck(called)
		}
	}
	return t.work.wrote, t.removedByCheck(called)
}
