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

// Raft has the methods that are the same in every year's version of the lab.
type Raft interface {
	Start(command any) (index, term int, isLeader bool)
	GetState() (term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
}

// Main runs one node until a signal ends it. Its parameters are functions of the lab's packages: newEnd, newPersister and methodsOf are
// added to them by package labnode.
func Main[End, Persister, ApplyMsg any, R Raft](
	makeRaft func(peers []*End, me int, persister *Persister, applyCh chan ApplyMsg) R,
	newEnd func(call func(method string, args, reply any) bool) *End,
	newPersister func(state, snapshot []byte, save func(read func() (state, snapshot []byte))) *Persister,
	methodsOf func(raft any) any,
) {
	o := readOptions()
	rpc, clients := listen(o.rpc), listen(o.http)
	disk, state, snap, err := openDisk(o.dir)
	if err != nil {
		fail("open the disk: %v", err)
	}
	log, err := openEvents(o.events, o.name)
	if err != nil {
		fail("open the event log: %v", err)
	}
	log.write(event{Event: "start"})
	sent, err := openMessages(o.messages, o.name)
	if err != nil {
		fail("open the log of messages: %v", err)
	}
	s := newService(log, o.name, o.snapshot)
	if len(snap) > 0 {
		s.restore(snap)
	}
	var ends []*End
	me := 0
	for i, peer := range o.peers {
		name, address, _ := strings.Cut(peer, "=")
		if name == o.name {
			me = i
		}
		ends = append(ends, newEnd(caller(name, address, sent)))
	}
	persister := newPersister(state, snap, func(read func() (state, snapshot []byte)) {
		if err := disk.save(read); err != nil {
			fail("save Raft's state: %v", err)
		}
	})
	applyCh := make(chan ApplyMsg)
	s.raft = makeRaft(ends, me, persister, applyCh)
	go log.watchLeadership(s.raft)
	go func() {
		for m := range applyCh {
			s.receive(readMessage(m))
		}
	}()
	go func() { fail("serve the other nodes: %v", serve(rpc, methodsOf(s.raft))) }()
	go func() { fail("serve clients: %v", http.Serve(clients, s.handler())) }()
	fmt.Println("ready rpc=" + o.rpc + " http=" + o.http)
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, os.Interrupt, syscall.SIGTERM)
	<-stop
}

// options are the flags of a node.
type options struct {
	name, rpc, http, dir, events, messages string
	snapshot                               int
	peers                                  []string // as NAME=HOST:PORT
}

func readOptions() (o options) {
	flags := flag.NewFlagSet("node", flag.ExitOnError) // the lab's packages may use the global one
	peers := flags.String("peers", "", "all nodes as NAME=HOST:PORT, separated by commas")
	flags.StringVar(&o.name, "name", "", "name of this node among the peers")
	flags.StringVar(&o.rpc, "rpc", "", "host:port for other nodes")
	flags.StringVar(&o.http, "http", "", "host:port for clients")
	flags.StringVar(&o.dir, "dir", "", "folder for the state that Raft saves")
	flags.StringVar(&o.events, "events", "", "file for the events")
	flags.StringVar(&o.messages, "messages", "", "file for the calls of other nodes")
	flags.IntVar(&o.snapshot, "snapshot-entries", 5000, "entries between two snapshots")
	if err := flags.Parse(os.Args[1:]); err != nil {
		panic(err) // unreachable: with ExitOnError, Parse exits
	}
	o.peers = strings.Split(*peers, ",")
	return o
}

func listen(address string) net.Listener {
	l, err := net.Listen("tcp", address)
	if err != nil {
		fail("%v", err)
	}
	return l
}

// fail ends the process. The harness shows the message.
func fail(format string, args ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", args...)
	os.Exit(1)
}
