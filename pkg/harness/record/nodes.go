package record

import "strings"

// Exit is the end of a node's process that the harness did not cause.
type Exit struct {
	Node    string
	Process string `json:",omitempty"` // one of the node's further processes; "": its main process
	Mono    int64  // CLOCK_MONOTONIC nanoseconds
	Started int64  `json:",omitempty"` // when the harness last started the node; 0: not known
	Clean   bool   // the exit code was 0
	How     string // exit status or signal, and its cause
	Last    string // the last lines of both outputs
	Said    string `json:",omitempty"` // the process's own words in How
	Above   string `json:",omitempty"` // the error above Said, if that is only a hint
	Frame   string `json:",omitempty"` // the place in its code, if it has printed a stack
	Then    string `json:",omitempty"` // the last crash that followed from Said
	Stdout  string `json:",omitempty"` // the last line of its standard output, if How quotes that beside Said
	Code    int    `json:",omitempty"` // the exit code; after a signal, 128 more than its number

	PortTaken   bool  // another program had a port of the node, so the exit is not the node's fault
	DiskFailed  bool  // a disk fault may have returned an error to the process
	OutOfMemory bool  `json:",omitempty"` // the kernel killed it for lack of memory, so the exit is not the node's fault
	Back        int64 `json:",omitempty"` // when a new process was ready; 0: none has been

	Restarted bool `json:",omitempty"` // a supervisor starts the process again; Back is then the time of that start
	Crashed   bool `json:",omitempty"` // it has ended with a panic, a failed assertion or a signal such as SIGSEGV
	Disturbed bool `json:",omitempty"` // with Restarted: a fault had hit a request of the first start, which was not over
}

// Says reports whether the cause of the exit or the last lines of the process contain a text.
func (e Exit) Says(text string) bool { return strings.Contains(e.How+"\n"+e.Last, text) }

// Bypass is a way between nodes that does not lead through the proxy or the switch, so that no fault of links acts on it.
type Bypass struct {
	Kind   string `json:"kind,omitempty"` // socket (of Unix), FIFO, shared memory or file; "": TCP or UDP
	Path   string `json:"path,omitempty"` // with Kind
	UDP    bool   `json:"udp,omitempty"`
	From   string `json:"from,omitempty"` // "": a UDP socket that receives from anybody
	To     string `json:"to"`
	Port   string `json:"port,omitempty"` // its name in the system file; "": it has none
	Number uint16 `json:"number"`         // of the port
}

// Clients stands for all clients of a run at one end of a link, and in scenarios. No node has this name.
const Clients = "clients"
