package registry

import (
	"fmt"

	"whitewater/internal/driver"
	"whitewater/internal/driver/etcd"
	"whitewater/internal/driver/exec"
	"whitewater/internal/driver/http"
	"whitewater/internal/driver/maelstrom"
	"whitewater/internal/driver/mongodb"
	"whitewater/internal/driver/mysql"
	"whitewater/internal/driver/nats"
	"whitewater/internal/driver/postgres"
	"whitewater/internal/driver/rabbitmq"
	"whitewater/internal/driver/raftnode"
	"whitewater/internal/driver/redis"
	"whitewater/internal/driver/zookeeper"
	"whitewater/pkg/harness/load"
)

// table lists the drivers.
func table() []driver.Entry {
	return []driver.Entry{
		etcd.Entry(),
		exec.Entry(),
		http.Entry(),
		maelstrom.Entry(),
		mongodb.Entry(),
		mysql.Entry(),
		nats.Entry(),
		postgres.Entry(),
		rabbitmq.Entry(),
		raftnode.Entry(),
		redis.Entry(),
		zookeeper.Entry(),
		{Name: NameGo, URL: "http://${listen.client}", New: fromGoTest},
	}
}

// Names of drivers.
const (
	NameGo        = "go"           // a Go test brings the driver
	NameMaelstrom = maelstrom.Name // the driver of programs that were written for Maelstrom
)

func fromGoTest(driver.Spec, driver.Options) (load.Driver, error) {
	return nil, fmt.Errorf("the driver %s comes from a Go test: set harnesstest.Options.Driver, or name another driver in the system file", NameGo)
}

// entry returns the line of the table that the spec names. If there is none, its New returns an error.
func (s Spec) entry() driver.Entry {
	for _, e := range table() {
		if e.Name == s.Driver {
			return e
		}
	}
	unknown := func(driver.Spec, driver.Options) (load.Driver, error) {
		return nil, fmt.Errorf("unknown driver %q", s.Driver)
	}
	return driver.Entry{URL: "http://${listen.client}", New: unknown}
}
