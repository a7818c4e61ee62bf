package node

import (
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"
)

// Lab is what package labnode has found out about a lab.
type Lab struct {
	Folder    string             // of package raft
	Snapshots bool               // Raft has the method Snapshot, and ApplyMsg can carry a snapshot
	Calls     map[string]Call    // by the name of the handler; other handlers keep their own names on the wire
	Service   func(Handlers) any // returns a value with a method for each name on the wire
}

// Run runs one node until a signal ends it. Its parameters are functions of the lab's packages: newEnd and newPersister are added to them
// by package labnode.
func Run[End, Persister, ApplyMsg, Command any, R Core[Command]](
	lab Lab,
	makeRaft func(peers []*End, me int, persister *Persister, applyCh chan ApplyMsg) R,
	newEnd func(call func(method string, args, reply any) bool) *End,
	newPersister func(state, snapshot []byte, save func(read func() (state, snapshot []byte))) *Persister,
) {
	o := readOptions()
	rpc, clients := listen(o.rpc), listen(o.http)
	dog := newWatchdog()
	go dog.watch(lab.Folder)
	disk, state, snap, err := openDisk(o.dir)
	if err != nil {
		fail("open the disk: %v", err)
	}
	s, sent := o.openService(dog, state, snap)
	s.join(o.members(), lab.Calls)
	var ends []*End
	me := 0
	for i, peer := range o.peers {
		name, address, _ := strings.Cut(peer, "=")
		if name == o.name {
			me = i
		}
		ends = append(ends, newEnd(caller(name, address, lab.Calls, sent, s.traffic)))
	}
	persister := newPersister(state, snap, func(read func() (state, snapshot []byte)) {
		defer dog.excuse()()
		if err := disk.save(read); err != nil {
			fail("save Raft's state: %v", err)
		}
	})
	applyCh, made := make(chan ApplyMsg), make(chan struct{})
	go deliver(applyCh, made, lab.Snapshots, s.receive)
	returned := dog.enter("Make")
	raft := makeRaft(ends, me, persister, applyCh)
	returned()
	s.raft = watched[Command]{raft, lab.Snapshots, dog}
	close(made)
	go s.traffic.leadership.watch(s.raft)
	go func() {
		fail("serve the other nodes: %v", serve(rpc, lab.Service(Handlers{raft, lab.Calls, dog, s.traffic})))
	}()
	go func() { fail("serve clients: %v", http.Serve(clients, s.handler())) }()
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, os.Interrupt, syscall.SIGTERM)
	fmt.Println("\nready rpc=" + o.rpc + " http=" + o.http) // the lab may have printed a part of a line
	<-stop
}

// deliver passes on the messages of the apply channel. Those that Raft sends before Make returns wait until "made" is closed. A lab without
// snapshots may use the fields of a snapshot for its own purposes, so only its commands are passed on.
func deliver[ApplyMsg any](applyCh <-chan ApplyMsg, made <-chan struct{}, snapshots bool, receive func(message)) {
	pass := func(applyMsg ApplyMsg) {
		m := readMessage(applyMsg)
		m.SnapshotValid = m.SnapshotValid && snapshots
		receive(m)
	}
	var early []ApplyMsg
	for making := true; making; {
		select {
		case m := <-applyCh:
			early = append(early, m)
		case <-made:
			making = false
		}
	}
	for _, m := range early {
		pass(m)
	}
	for m := range applyCh {
		pass(m)
	}
}

// options are the flags of a node.
type options struct {
	name, rpc, http, dir, events, messages string
	snapshot                               int
	peers                                  []string // as NAME=HOST:PORT
}

// exitSettings is the exit code for wrong flags: settings_exit in lab.yaml.
const exitSettings = 3

func readOptions() (o options) {
	flags := flag.NewFlagSet("node", flag.ContinueOnError) // the lab's packages may use the global one
	flags.Usage = func() {}                                // the harness shows the last line of the output
	peers := flags.String("peers", "", "all nodes as NAME=HOST:PORT, separated by commas")
	flags.StringVar(&o.name, "name", "", "name of this node among the peers")
	flags.StringVar(&o.rpc, "rpc", "", "host:port for other nodes")
	flags.StringVar(&o.http, "http", "", "host:port for clients")
	flags.StringVar(&o.dir, "dir", "", "folder for the state that Raft saves")
	flags.StringVar(&o.events, "events", "", "file for the events")
	flags.StringVar(&o.messages, "messages", "", "file for the calls of other nodes")
	flags.IntVar(&o.snapshot, "snapshot-entries", 5000, "entries between two snapshots")
	if flags.Parse(os.Args[1:]) != nil { // it has printed the error
		os.Exit(exitSettings)
	}
	o.peers = strings.Split(*peers, ",")
	return o
}

// members returns the names of all nodes.
func (o options) members() (names []string) {
	for _, peer := range o.peers {
		name, _, _ := strings.Cut(peer, "=")
		names = append(names, name)
	}
	return names
}

// openService opens the node's logs, and returns the service as it is after a start with this content of the persister.
func (o options) openService(dog *watchdog, state, snap []byte) (*service, messages) {
	log, err := openEvents(o.events, o.name)
	if err != nil {
		fail("open the event log: %v", err)
	}
	log.write(event{Event: "start"})
	sent, err := openMessages(o.messages, o.name)
	if err != nil {
		fail("open the log of messages: %v", err)
	}
	s := newService(log, &past{dir: o.dir, dog: dog}, o.name, o.snapshot)
	if err := s.resume(state, snap); err != nil {
		fail("%v", err)
	}
	return s, sent
}

func listen(address string) net.Listener {
	l, err := net.Listen("tcp", address)
	if err != nil {
		fail("%v", err)
	}
	return l
}

// fail ends the process. The word "fatal" lets the harness tell the message from what the lab prints.
func fail(format string, args ...any) {
	fmt.Fprintf(os.Stderr, "\nfatal: "+format+"\n", args...)
	os.Exit(1)
}
