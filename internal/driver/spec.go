package driver

import "whitewater/pkg/harness/load"

// Spec is the part of a system file about its clients.
type Spec struct {
	Driver string `yaml:"driver"`
	URL    string `yaml:"url"` // address of a node, in the form that the driver needs
	// FollowLeader sends every operation first to the node that says it leads.
	FollowLeader bool `yaml:"follow_leader"`
	TLS          *TLS `yaml:"tls"` // for the driver, and for the pages and calls of ready, status and actions
	// Data is the most that keys and values may be in a hunt or a scenario; nil: what is usual for the driver.
	Data *load.Data `yaml:"data"`

	Command    []string           `yaml:"command"`    // exec: the client program
	Operations []load.Kind        `yaml:"operations"` // exec: what the program can do; none: the operations on keys
	Requests   map[string]Request `yaml:"requests"`   // http: by kind of operation
	Replicas   int                `yaml:"replicas"`   // nats: number of replicas of the stream; default 1
	Workload   string             `yaml:"workload"`   // what the clients do by default; for maelstrom, one of Maelstrom's names

	Reads        string `yaml:"reads"`         // postgres, mongodb, redis, zookeeper: which nodes answer a read, and when
	Isolation    string `yaml:"isolation"`     // postgres, mysql, exec: the level of transactions; default serializable
	WriteConcern string `yaml:"write_concern"` // mongodb: a number of nodes; default majority
	ReadConcern  string `yaml:"read_concern"`  // mongodb: default linearizable
	Wait         int    `yaml:"wait"`          // redis: number of replicas that must confirm each operation
}

// Values of Spec.Reads.
const (
	ReadsAny     = "any"     // a node answers from its own copy
	ReadsPrimary = "primary" // only a node that takes itself for the primary answers

	ReadsAfterSync  = "after-sync"  // zookeeper: the client sends a sync before each read
	ReadsAfterWrite = "after-write" // zookeeper: the client sends a write before each read
)

// Values of Spec.ReadConcern and Spec.WriteConcern.
const (
	ConcernMajority     = "majority"
	ConcernLinearizable = "linearizable" // only for reads
)

// ReadConcerns returns the values of Spec.ReadConcern.
func ReadConcerns() []string {
	return []string{ConcernLinearizable, ConcernMajority, "local", "available"}
}

// MaxCopies is the largest number of nodes in a cluster.
const MaxCopies = 9

// Request says how the "http" driver sends one kind of operation. All texts can have placeholders. OK, Refused, Value,
// Revision and Changed are expressions over the response.
type Request struct {
	Send    string            `yaml:"send"` // method and path, such as PUT /kv/${key}
	Body    string            `yaml:"body"`
	Headers map[string]string `yaml:"headers"`
	By      load.Kind         `yaml:"by"` // append: cas, if the store has no request for it

	OK       string `yaml:"ok"`       // the operation was executed; default: the status is 2xx but not 206, or 404 for get
	Refused  string `yaml:"refused"`  // the operation has no effect, now or later; default: never
	Value    string `yaml:"value"`    // get: the value; nil: the key does not exist. Default: the body, or nil for status 204, 404 and 410
	Revision string `yaml:"revision"` // get: the revision that a cas can expect
	Changed  string `yaml:"changed"`  // cas, create, delete: the key was changed
}
