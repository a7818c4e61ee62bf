package system

import (
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver/registry"
)

// System is one system file. Texts can contain placeholders, which values.go lists.
type System struct {
	Name        string `yaml:"name"`
	Description string `yaml:"description"`
	Install     string `yaml:"install"` // the command that installs the program, for an error message
	Nodes       int    `yaml:"nodes"`   // default 3
	// Names are the names of Maelstrom's nodes, such as n1. Default: they count from n0.
	Names []string `yaml:"names"`

	// Ports are the names of the ports that a node listens on. The harness chooses their numbers.
	Ports []string `yaml:"ports"`
	// PortNumbers are the numbers that ports have on machines. A file can also write them into ports, as in {client: 5432}.
	PortNumbers map[string]int `yaml:"port_numbers"`
	// Machines gives each node an address, a host name and processes of its own, so that network faults act on packets.
	Machines bool `yaml:"machines"`
	// OrdinaryUser runs the commands of a node as a user that is not root.
	OrdinaryUser bool `yaml:"ordinary_user"`
	// Peer names the ports on which nodes call each other, through the proxy. It is empty if the nodes do not call each other.
	Peer     yamlfile.Words `yaml:"peer"`
	Redirect bool           `yaml:"redirect"` // nodes dial each other's listen addresses; the harness redirects them to the proxy
	Protocol string         `yaml:"protocol"` // protocol between nodes: msgpack-rpc, or "" for any other

	Container `yaml:",inline"`

	Command []string          `yaml:"command"` // program and arguments
	First   []string          `yaml:"first"`   // further arguments of the first members
	Join    []string          `yaml:"join"`    // further arguments of nodes that are started later
	Env     map[string]string `yaml:"env"`
	// Snapshots are further arguments that set how many ${entries} a node applies between two snapshots.
	Snapshots []string          `yaml:"snapshots"`
	Files     map[string]string `yaml:"files"` // written before each start; relative to the node's folder
	Lists     map[string]List   `yaml:"lists"`

	Path      []string           `yaml:"path"`       // folders in which programs are looked up before PATH; * stands for any part of a name
	Init      []Init             `yaml:"init"`       // once per node, before its first start and after a wipe
	FilesOnce map[string]string  `yaml:"files_once"` // like Files, but written only after Init
	Setup     Action             `yaml:"setup"`      // once for the cluster, when its first members are ready
	Roles     Roles              `yaml:"roles"`
	Processes map[string]Process `yaml:"processes"` // beside the main process, by name
	// FixedLeader names the role whose node always leads. No other node replaces it.
	FixedLeader string `yaml:"fixed_leader"`
	// Groups have a leader each, as shards do. If the system forms them itself, Status.Group shows them instead.
	Groups FixedGroups `yaml:"groups"`
	// Healthy are calls that all succeed when the system is ready for the next fault. Each is made at every member that clients call, or at those that its On names.
	Healthy Action `yaml:"healthy"`

	// Receiving is a file that exists only while a node has a part of a leader's snapshot. * stands for any part of a name.
	Receiving string `yaml:"receiving"`

	// Promises are what the system is judged by, such as sequential. Each workload takes those that concern it, and has a default.
	Promises yamlfile.Words `yaml:"promises"`
	// Output says which lines of a node's output fail a run.
	Output Output `yaml:"output"`
	// Prometheus names a page with metrics, and the rules that they must keep.
	Prometheus Prometheus `yaml:"prometheus"`

	Volatile bool `yaml:"volatile"` // a node keeps its data in memory, and loses it when its process ends
	// Survives lists faults that not every system promises to survive. damage: files of a minority of the nodes have wrong bytes.
	// failed_sync: see [SurvivesFailedSync]. long_jumps: see [SurvivesLongJumps].
	Survives []string `yaml:"survives"`
	// NeedsMajority means that only an operator can revive the system once it has lost its majority. A hunt then hits one node at a time.
	NeedsMajority bool `yaml:"needs_majority"`

	Ready  Ready         `yaml:"ready"`
	Client registry.Spec `yaml:"client"`
	Tests  Tests         `yaml:"tests"`
	Status []Status      `yaml:"status"`
	// CheckQuorum means that a leader steps down while it cannot reach a majority, which the Raft paper does not demand.
	CheckQuorum bool `yaml:"check_quorum"`
	// Heartbeat describes the messages that only show that the leader is alive. The proxy counts them.
	Heartbeat Heartbeat `yaml:"heartbeat"`

	// StableLeader means that a leader stays while it reaches a majority, whatever the other nodes do.
	StableLeader bool `yaml:"stable_leader"`
	// Failover is the longest time from the loss of the leader until clients are served again. The waits and the faults of general
	// scenarios are stretched to it.
	Failover yamlfile.Duration `yaml:"failover"`
	// Recovery is how long the system may go without progress after a fault. Default: it follows from Failover; see [System.Patience].
	Recovery yamlfile.Duration `yaml:"recovery"`
	// LongestTimeout is the longest time for which the system waits by its clock, as for a lease. Runs can skip that much; 0: they do not.
	LongestTimeout yamlfile.Duration `yaml:"longest_timeout"`
	Timers         Timers            `yaml:"timers"`
	// Version are the arguments with which the program prints its version, for the manifest of a run.
	Version []string `yaml:"version"`
	// StopSignal asks the main process to shut down: by default that of its image, or SIGTERM.
	StopSignal string `yaml:"stop_signal"`

	Vary map[string]Setting `yaml:"vary"` // by name

	Actions map[string]Action `yaml:"actions"`
	Up      Up                `yaml:"up"`

	// These keys are for raftnode and similar systems.
	Metrics      string  `yaml:"metrics"`  // URL of a page with raftnode's metrics (docs/raftnode/metrics.md)
	Applied      string  `yaml:"applied"`  // file with only the events start, role, leader, apply and install
	Messages     string  `yaml:"messages"` // file with the calls of a node: lines of JSON with mono, from, to and text
	Events       Events  `yaml:"events"`
	CleanStop    bool    `yaml:"clean_stop"`    // the exit code after SIGTERM is 0
	SettingsExit int     `yaml:"settings_exit"` // exit code for wrong settings; 0: any exit before the node is first ready
	Flags        bool    `yaml:"flags"`         // a scenario can add flags to the command line
	Mutant       *Mutant `yaml:"mutant"`

	// Compose is set by the harness in a system that it has made from a compose file, which has other defaults.
	Compose bool `yaml:"compose"`
	// Warnings name the parts of such a file that have no effect.
	Warnings []string
	// Environment has the variables that such a file has taken from the user's environment.
	Environment map[string]string
	// Secrets are the values that no report or message may show, by the variable or file that each has come from.
	Secrets map[string]string
	// LikelySuites are the services of such a file that seem to run its tests.
	LikelySuites []string

	file   string // as the user has named it
	folder string
	suite  Role // the service that Tests.SuiteService names; it is not among Roles
}

// List is a text with a part for each node, such as the addresses of all members.
type List struct {
	Of   string `yaml:"of"`   // all (default), first, members, others, added, removed, or a role
	Each string `yaml:"each"` // text for each node; placeholders refer to that node
	Join string `yaml:"join"` // stands between two parts; default ","
}

// The values of List.Of.
const (
	ofAll    = "all"
	ofFirst  = "first"  // the first members
	ofOthers = "others" // all but the node itself

	ofMembers = "members" // the present members
	ofAdded   = "added"   // in an action: the nodes that it adds
	ofRemoved = "removed"
)

// Up describes the cluster of the command `harness up`.
type Up struct {
	Spares int            `yaml:"spares"` // further nodes, which can be added as members
	Ports  map[string]int `yaml:"ports"`  // fixed ports of n1, by name; n2 has each port + 1, and so on
	Ready  string         `yaml:"ready"`  // the cluster is up when this URL responds with a 2xx status on every node
}

// Ready says how to detect that a started node can serve. Without HTTP, Output, Run and Ask, a node is ready when it listens on all its ports.
type Ready struct {
	HTTP   string    `yaml:"http"`   // this URL responds with a 2xx status
	Output string    `yaml:"output"` // a line of the output matches this regular expression
	Run    *[]string `yaml:"run"`    // this command succeeds
	Ask    string    `yaml:"ask"`    // the node answers this text, which the driver sends
	URL    string    `yaml:"url"`    // for Ask; default: the node's client URL
	OK     string    `yaml:"ok"`     // what the answer to Run or Ask must fulfil: see Call.OK
	// Within is how long a node may take to become ready. Default 20s, because a busy machine takes seconds to start a few processes.
	Within yamlfile.Duration `yaml:"within"`
	// Timeout is how long one answer to Run or Ask may take. Default 5s.
	Timeout yamlfile.Duration `yaml:"timeout"`
}

// Status says how to read a node's state: from an HTTP page, a command or the driver. Leader, Term, Commit and Group are expressions
// over the names in the answer. Each is optional. If a check needs an expression that is not set, the check is reported as not observed.
type Status struct {
	URL    string    `yaml:"url"`
	Body   string    `yaml:"body"`   // if set, the request is a POST with this body
	Run    *[]string `yaml:"run"`    // a command that prints the state
	Ask    string    `yaml:"ask"`    // a text that the driver sends to URL, by default the node's client URL
	Leader string    `yaml:"leader"` // true on the leader
	Term   string    `yaml:"term"`
	Commit string    `yaml:"commit"` // index of the last committed entry
	Group  string    `yaml:"group"`  // a name or a number that the nodes of one group share
}

// Heartbeat describes heartbeats in the protocol msgpack-rpc.
type Heartbeat struct {
	Method string `yaml:"method"`
	Empty  string `yaml:"empty"` // a field that is a list, and has no elements in a heartbeat
}

// Events says how a node writes raftnode's events (docs/raftnode/metrics.md).
type Events struct {
	File string   `yaml:"file"`
	Args []string `yaml:"args"` // arguments that make the node write File
}

// Mutant is a build of the program with planted bugs, of which a scenario chooses one.
type Mutant struct {
	Program string `yaml:"program"`
	Flag    string `yaml:"flag"`
}

// Parse reads a system file. If it contains mistakes, the error is a [*yamlfile.Error] with all of them.
func Parse(name string, text []byte) (*System, error) { return ParseWithTests(name, text, "") }

// ParseWithTests is like [Parse] for a system that gets the test commands in a folder, so that its file needs no client. The path must be
// absolute, or "" for the tests that the file names.
func ParseWithTests(name string, text []byte, tests string) (*System, error) {
	return ParseWithSuite(name, text, tests, "")
}

// ParseWithSuite is like [ParseWithTests], and also replaces [Tests.Suite] unless "suite" is empty.
func ParseWithSuite(name string, text []byte, tests, suite string) (*System, error) {
	return parse(name, tests, func(s *System, validate func(yamlfile.Value)) error {
		return yamlfile.Parse(name, text, s, func(v yamlfile.Value) {
			if suite != "" {
				s.Tests.Suite = suite
			}
			validate(v)
		})
	})
}

func parse(name, tests string, read func(*System, func(yamlfile.Value)) error) (*System, error) {
	folder, err := filepath.Abs(filepath.Dir(name))
	if err != nil {
		return nil, err
	}
	s := &System{Nodes: 3, file: name, folder: folder}
	validate := func(v yamlfile.Value) {
		if tests != "" {
			s.UseTests(tests)
		}
		s.validate(v)
	}
	if err := read(s, validate); err != nil {
		return nil, err
	}
	s.upgrade()
	s.takeOutSuite()
	for i, word := range s.Client.Command {
		s.Client.Command[i] = yamlfile.Expand(word, func(string) string { return s.folder })
	}
	return s, nil
}

// FirstPeer returns the first port on which nodes call each other, or "".
func (s *System) FirstPeer() string {
	if len(s.Peer) == 0 {
		return ""
	}
	return s.Peer[0]
}

// SharesAddress reports whether all nodes use the same address to reach a given node. The address then does not show which node opened a
// connection; only the connecting process does.
func (s *System) SharesAddress() bool {
	for _, l := range s.Lists {
		if strings.Contains(l.Each, "${"+valueLink+".") || strings.Contains(l.Each, "${"+valueLinkPort+".") {
			return false
		}
	}
	return len(s.Peer) > 0 && !s.Redirect
}

// ShowsLeader reports whether the harness can tell from a node's status or events that the node is the leader.
func (s *System) ShowsLeader() bool {
	return s.FixedLeader != "" || s.shows(func(st Status) string { return st.Leader })
}

// ShowsTerm reports whether the state of a node contains its term.
func (s *System) ShowsTerm() bool { return s.shows(func(st Status) string { return st.Term }) }

// ShowsCommit reports whether the state of a node contains its commit index.
func (s *System) ShowsCommit() bool { return s.shows(func(st Status) string { return st.Commit }) }

func (s *System) shows(field func(Status) string) bool {
	for _, own := range s.Kinds() {
		if slices.ContainsFunc(own.Status, func(st Status) bool { return field(st) != "" }) {
			return true
		}
	}
	return s.Events.File != ""
}
