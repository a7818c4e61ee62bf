package builtin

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
	"whitewater/internal/driver/registry"
	"whitewater/internal/driver/zookeeper"
	"whitewater/pkg/harness/load"
)

// table lists the code of the drivers. Each has a description of the same name in package registry.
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
		{Name: registry.NameGo, New: fromGoTest},
	}
}

func fromGoTest(driver.Spec, driver.Options) (load.Driver, error) {
	return nil, fmt.Errorf("the driver %s comes from a Go test: set harnesstest.Options.Driver, or name another driver in the system file", registry.NameGo)
}

// entry returns the line of the table with this name. If there is none, its New returns an error.
func entry(name string) driver.Entry {
	for _, e := range table() {
		if e.Name == name {
			return e
		}
	}
	unknown := func(driver.Spec, driver.Options) (load.Driver, error) {
		return nil, fmt.Errorf("unknown driver %q", name)
	}
	return driver.Entry{New: unknown}
}
