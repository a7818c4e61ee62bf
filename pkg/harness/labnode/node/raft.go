package node

// Core has the methods that are the same in every year's version of the lab. A lab may give its own name to the empty interface Command.
type Core[Command any] interface {
	Start(command Command) (index, term int, isLeader bool)
	GetState() (term int, isLeader bool)
}

// Raft is a lab's Raft with snapshots.
type Raft interface {
	Start(command any) (index, term int, isLeader bool)
	GetState() (term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
}

// installer is a Raft of 2021 or 2022. The service must ask it whether to install a snapshot.
type installer interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

// watched gives the Raft of any year the same methods, and tells the watchdog about each call.
type watched[Command any] struct {
	raft      Core[Command]
	snapshots bool
	dog       *watchdog
}

func (w watched[Command]) Start(command any) (index, term int, isLeader bool) {
	w.call("Start", func() { index, term, isLeader = w.raft.Start(command.(Command)) })
	return index, term, isLeader
}

func (w watched[Command]) GetState() (term int, isLeader bool) {
	w.call("GetState", func() { term, isLeader = w.raft.GetState() })
	return term, isLeader
}

func (w watched[Command]) Snapshot(index int, snapshot []byte) {
	if raft, ok := w.raft.(interface{ Snapshot(int, []byte) }); ok && w.snapshots {
		w.call("Snapshot", func() { raft.Snapshot(index, snapshot) })
	}
}

func (w watched[Command]) CondInstallSnapshot(term, index int, snapshot []byte) bool {
	install := true
	if raft, ok := w.raft.(installer); ok {
		w.call("CondInstallSnapshot", func() { install = raft.CondInstallSnapshot(term, index, snapshot) })
	}
	return install
}

// call runs a method of Raft in a goroutine of its own, so that a panic ends the process. In a request's goroutine, net/http would recover.
func (w watched[Command]) call(name string, method func()) {
	defer w.dog.enter(name)()
	done := make(chan struct{})
	go func() {
		method()
		close(done)
	}()
	<-done
}
