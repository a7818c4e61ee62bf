//go:build linux && (amd64 || arm64)

package disk

import (
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

// operation is a call that concerns the data directory. Each passes through before and after.
//
// The kernel does not report the end of a call that it was told to continue. So after runs when the thread makes its next call, or when
// another call needs the result. Calls on the same file take turns. A call that adds to the journal takes turns with all others, because a
// sync of any file can commit it.
type operation struct {
	kind kind
	path string
	file identity // zero: it adds to the journal, or can concern any file

	session *session
	call    *notification
	visible func() bool   // reports whether the whole effect can be seen; nil: there is no such sign
	instead func() answer // carries it out in the kernel's place; nil: the kernel does
	record  func()        // enters the effect, if there was one
	refusal unix.Errno    // what a sync returns although it has worked
	trap    *Trap         // waits for the end of the operation; nil: none does
}

func (s *session) operation(n *notification, k kind, path string, file identity) *operation {
	return &operation{kind: k, path: path, file: file, session: s, call: n}
}

// before runs before an operation has any effect. The program's thread waits, and the caller holds Disk.mu.
func (op *operation) before() {
	d := op.session.disk
	d.awaitThose(func(other *operation) bool {
		return op.file == other.file || op.file == (identity{}) || other.file == (identity{})
	})
	d.age()
	op.noteOpening()
}

// after runs once an operation has ended. The caller holds Disk.mu.
func (op *operation) after() {
	d := op.session.disk
	if op.record != nil {
		op.record()
	}
	if op.kind == kindWrite || op.kind == kindMap {
		d.written++
	}
}

// run passes an operation that the kernel carries out. prepare saves what it will destroy, or returns the error that it gets.
func (op *operation) run(prepare func() unix.Errno) answer {
	d := op.session.disk
	d.mu.Lock()
	defer d.mu.Unlock()
	op.before()
	if a, ends := op.meet(); ends {
		return a
	}
	op.proceed(prepare())
	return later
}

// proceed lets the kernel carry out an operation, unless it gets an error.
func (op *operation) proceed(errno unix.Errno) {
	d := op.session.disk
	if errno != 0 {
		op.session.send(op.call.id, answer{errno: errno})
		return
	}
	if t := op.trap; op.spring(t) {
		if t.point.Then == Stall {
			op.session.staller.Store(t)
		}
		defer close(t.done)
		defer op.await()
	}
	a := proceed
	if op.instead != nil {
		a = op.instead()
	}
	op.session.send(op.call.id, a) // with Disk.mu held, so that await does not take the waiting thread for one that is done
	d.running = append(d.running, op)
}

// awaitAll records all operations that the kernel was told to carry out.
func (d *Disk) awaitAll() { d.awaitThose(func(*operation) bool { return true }) }

// awaitThose records some of the operations that the kernel was told to carry out, in the order in which they began.
func (d *Disk) awaitThose(matters func(*operation) bool) {
	d.running = slices.DeleteFunc(d.running, func(op *operation) bool {
		if !matters(op) {
			return false
		}
		op.await()
		op.after()
		return true
	})
}

// awaitNames returns when no change of a name is under way, so that a path leads to where it will lead for the next call.
func (d *Disk) awaitNames() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.awaitThose(func(op *operation) bool {
		return op.kind == kindCreate || op.kind == kindRemove || op.kind == kindRename
	})
}

// returned records the operation of a thread that has made another call.
func (d *Disk) returned(tid uint32) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.running = slices.DeleteFunc(d.running, func(op *operation) bool {
		if op.call.tid != tid {
			return false
		}
		op.after()
		return true
	})
}

// await returns when the kernel has carried out an operation. A thread in a call on a file runs or waits for the disk. So it has left the
// call if it sleeps, is stopped or gone, waits for something else, has made other calls, or has spent time in its own code.
func (op *operation) await() {
	const patience, longestPause, ticks, calls = time.Minute, 2 * time.Millisecond, 3, 3
	begin, firstTime, firstCount := time.Now(), int64(-1), int64(-1)
	for pause := 20 * time.Microsecond; ; pause = min(2*pause, longestPause) {
		if next := op.session.latest.Load(); next.tid == op.call.tid && next != op.call || op.visible != nil && op.visible() {
			return
		}
		state, userTime := threadState(op.call.tid)
		if firstTime < 0 {
			firstTime = userTime
		}
		if state == 'D' && waitsElsewhere(op.call) {
			return
		}
		late := time.Since(begin) > patience
		if late {
			op.session.disk.differSince(begin, "the disk model held the program's calls for a minute")
		}
		if late || state == 'S' && op.call.nr == unix.SYS_SPLICE && inCall(op.call) {
			op.session.disk.blind(op.path, "it was used while a "+string(op.kind)+" to it was waiting")
			return
		}
		if state != 'R' && state != 'D' || userTime >= firstTime+ticks {
			return
		}
		if pause == longestPause { // a thread that only reads spends nearly all its time in the kernel
			if count := readCalls(op.call.tid); firstCount < 0 {
				firstCount = count
			} else if count >= firstCount+calls {
				return
			}
		}
		wait := unix.NsecToTimespec(int64(pause)) // the runtime's timers would take a millisecond
		_ = unix.Nanosleep(&wait, nil)            // a signal only shortens the pause
	}
}
