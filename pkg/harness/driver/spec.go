package driver

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"maps"
	"slices"

	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/yamlfile"
)

// Spec is the part of a system file about its clients.
type Spec struct {
	Driver string `yaml:"driver"`
	URL    string `yaml:"url"` // address of a node, in the form that the driver needs
	// FollowLeader sends every operation first to the node that says it leads.
	FollowLeader bool `yaml:"follow_leader"`
	TLS          *TLS `yaml:"tls"` // for the driver, and for the pages and calls of ready, status and actions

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

// Names of drivers.
const (
	nameRaftNode = "raftnode"
	nameEtcd     = "etcd"
	nameExec     = "exec"
	NameGo       = "go" // a Go test brings the driver
	nameHTTP     = "http"
	nameNATS     = "nats"
	nameRedis    = "redis"

	namePostgres  = "postgres"
	nameMySQL     = "mysql"
	nameMongoDB   = "mongodb"
	nameZooKeeper = "zookeeper"
	nameRabbitMQ  = "rabbitmq"

	// NameMaelstrom is the driver of programs that were written for Maelstrom.
	NameMaelstrom = "maelstrom"
)

// urls returns an example of a URL for each driver.
func urls() map[string]string {
	return map[string]string{
		nameRaftNode: "http://${listen.client}",
		nameEtcd:     "http://${listen.client}",
		nameExec:     "${listen.client}",
		NameGo:       "http://${listen.client}",
		nameHTTP:     "http://${listen.client}",
		nameNATS:     "nats://${listen.client}",
		nameRedis:    "redis://${listen.client}",

		namePostgres:  "postgres://postgres@${listen.client}/postgres",
		nameMySQL:     "mysql://root@${listen.client}/whitewater",
		nameMongoDB:   "mongodb://${listen.client}",
		nameZooKeeper: "${listen.client}",
		nameRabbitMQ:  "amqp://guest:guest@${listen.client}",

		NameMaelstrom: "${listen.client}",
	}
}

// Validate reports mistakes in a file.
func (s Spec) Validate(v yamlfile.Value) {
	names := slices.Sorted(maps.Keys(urls()))
	yamlfile.OneOf(v.At("driver"), "driver", s.Driver, names)
	if s.URL == "" {
		v.At("url").Wrong("missing: say where clients reach a node, such as %s", cmp.Or(urls()[s.Driver], "http://${listen.client}"))
	}
	s.validateOwners(v)
	s.validateSettings(v)
	s.TLS.validate(v.At("tls"))
	switch s.Driver {
	case nameExec:
		if len(s.Command) == 0 {
			v.At("command").Wrong("missing: write the client program and its arguments, such as [python3, \"${here}/client.py\"]")
		}
		for i, kind := range s.Operations {
			yamlfile.OneOf(v.At("operations", i), "operation", kind, workload.Kinds())
		}
	case nameHTTP:
		validateRequests(v.At("requests"), s.Requests)
	case nameNATS:
		v.At("replicas").Between(max(s.Replicas, 1), 1, maxReplicas)
	case NameMaelstrom:
		yamlfile.OneOf(v.At("workload"), "workload", s.Workload, Workloads())
	}
	if name := s.DefaultWorkload(); name != "" {
		if _, err := workload.Choose(name, s.Kinds()); err != nil {
			v.At("workload").Wrong("%v", err)
		}
	}
}

// validateOwners reports keys that belong to another driver.
func (s Spec) validateOwners(v yamlfile.Value) {
	for key, driver := range map[string]string{
		"command": nameExec, "operations": nameExec, "requests": nameHTTP, "replicas": nameNATS,
		"write_concern": nameMongoDB, "read_concern": nameMongoDB, "wait": nameRedis,
	} {
		if at := v.At(key); at.Given() && s.Driver != driver {
			at.Wrong("only the driver %s uses it: remove it, or choose that driver", driver)
		}
	}
}

// DefaultWorkload returns the workload of scenarios that name none; "": the first that the driver supports.
func (s Spec) DefaultWorkload() string {
	if s.Driver == NameMaelstrom {
		return ownWorkloads()[s.Workload]
	}
	return s.Workload
}

// Kinds returns the operations that the driver has, and "create" if its cas can create a key. It starts no program.
func (s Spec) Kinds() []load.Kind {
	if s.Driver == nameExec {
		return workload.Offered(Exec{Operations: s.Operations})
	}
	d, err := build(context.Background(), s, nil, nil)
	if err != nil {
		return nil
	}
	return workload.Offered(d)
}

// IsSerializable reports whether clients ask for serializable transactions.
func (s Spec) IsSerializable() bool { return s.Isolation == "" || s.Isolation == isolations()[0] }

// New returns the driver that a spec names. For exec, it starts the client program once, and returns an error if that fails.
func New(ctx context.Context, s Spec, logger *slog.Logger) (load.Driver, error) {
	config, err := s.TLS.Config()
	if err != nil {
		return nil, fmt.Errorf("client tls: %w", err)
	}
	return build(ctx, s, config, logger)
}

func build(ctx context.Context, s Spec, config *tls.Config, logger *slog.Logger) (load.Driver, error) {
	switch s.Driver {
	case nameRaftNode:
		return RaftNode{Logger: logger, TLS: config}, nil
	case nameEtcd:
		return Etcd{TLS: config}, nil
	case nameExec:
		d := Exec{Command: s.Command, Isolation: s.Isolation, Operations: s.Operations}
		return d, d.check(ctx)
	case NameGo:
		return nil, fmt.Errorf("the driver %s comes from a Go test: set harnesstest.Options.Driver, or name another driver in the system file", NameGo)
	case nameHTTP:
		d, err := newHTTP(s.Requests)
		d.tls = config
		return d, err
	case nameNATS:
		d := newNATS(max(s.Replicas, 1))
		d.tls = config
		return d, nil
	case nameRedis:
		return Redis{Wait: s.Wait, PrimaryReads: s.Reads == readsPrimary, TLS: config}, nil
	case namePostgres:
		return &postgres{replicaReads: s.Reads == readsAny, isolation: s.Isolation, tls: config, idle: map[string]*postgresSession{}}, nil
	case nameMySQL:
		return mySQL{isolation: s.Isolation, tls: config}, nil
	case nameMongoDB:
		return &mongoDB{concerns: newMongoConcerns(s), asked: mongoClients{tls: config}}, nil
	case nameRabbitMQ:
		d := newRabbitMQ()
		d.tls = config
		return d, nil
	case nameZooKeeper:
		return zooKeeper{reads: cmp.Or(s.Reads, readsAfterWrite), tls: config}, nil
	case NameMaelstrom:
		return NewMaelstrom(s.Workload), nil
	}
	return nil, fmt.Errorf("unknown driver %q", s.Driver)
}
