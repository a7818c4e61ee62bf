package registry

import (
	"slices"

	"whitewater/internal/driver"
	"whitewater/internal/driver/exec"
	"whitewater/internal/driver/http"
	"whitewater/internal/driver/maelstrom"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

// table describes the drivers. Three describe themselves, because their operations depend on the spec. They use no client library.
func table() []driver.Description {
	const valueBytes = 256 << 10
	anyBytes := load.Data{KeyBytes: 1000, ValueBytes: valueBytes, Alphabet: load.AlphabetBinary, Empty: true}
	return []driver.Description{
		{
			Name: "etcd", URL: "http://${listen.client}",
			Kinds: always(append(driver.WithTransactions(), load.Acquire, load.Release)...),
			Data:  anyBytes,
		},
		exec.Description(),
		http.Description(),
		maelstrom.Description(),
		{
			Name: "mongodb", URL: "mongodb://${listen.client}", Asks: true,
			Kinds: always(load.Kinds()...),
			Data:  load.Data{KeyBytes: 200, ValueBytes: valueBytes},
			Keys: driver.Keys{
				"reads":         driver.CheckReads(driver.ReadsPrimary, driver.ReadsAny),
				"read_concern":  checkReadConcern,
				"write_concern": checkWriteConcern,
			},
		},
		{
			Name: "mysql", URL: "mysql://root@${listen.client}/whitewater", Asks: true,
			Kinds: always(driver.WithTransactions()...),
			Data:  load.Data{KeyBytes: 200, ValueBytes: valueBytes},
			Keys:  driver.Keys{"isolation": driver.CheckIsolation},
		},
		{
			Name: "nats", URL: "nats://${listen.client}",
			Kinds: always(load.Append, load.Enqueue, load.Dequeue),
			Data:  load.Data{KeyBytes: 100, ValueBytes: valueBytes},
			Keys:  driver.Keys{"replicas": checkReplicas},
		},
		{
			Name: "postgres", URL: "postgres://postgres@${listen.client}/postgres", Asks: true,
			Kinds: always(driver.WithTransactions()...),
			Data:  load.Data{KeyBytes: 1000, ValueBytes: valueBytes, Alphabet: load.AlphabetText},
			Keys:  driver.Keys{"reads": driver.CheckReads(driver.ReadsPrimary, driver.ReadsAny), "isolation": driver.CheckIsolation},
		},
		{
			Name: "rabbitmq", URL: "amqp://guest:guest@${listen.client}",
			Kinds: always(load.Enqueue, load.Dequeue),
		},
		{
			Name: nameRaftNode, URL: "http://${listen.client}",
			Kinds: always(load.Kinds()...),
			Data:  anyBytes,
		},
		{
			Name: "redis", URL: "redis://${listen.client}", Asks: true,
			Kinds: always(append(load.Kinds(), load.Acquire, load.Release)...),
			Data:  anyBytes,
			Keys:  driver.Keys{"reads": driver.CheckReads(driver.ReadsAny, driver.ReadsPrimary), "wait": checkWait},
		},
		{
			Name: "zookeeper", URL: "${listen.client}", Asks: true,
			Kinds: always(load.Kinds()...),
			Data:  load.Data{KeyBytes: 200, ValueBytes: valueBytes},
			Keys:  driver.Keys{"reads": driver.CheckReads(driver.ReadsAfterWrite, driver.ReadsAfterSync, driver.ReadsAny)},
		},
		{Name: NameGo, URL: "http://${listen.client}", Kinds: always()},
	}
}

// always returns Description.Kinds for a driver whose operations do not depend on the spec.
func always(kinds ...load.Kind) func(driver.Spec) []load.Kind {
	return func(driver.Spec) []load.Kind { return workload.Offered(fixedKinds(kinds)) }
}

type fixedKinds []load.Kind

func (k fixedKinds) Kinds() []load.Kind { return k }

// Names returns the names of all drivers, sorted.
func Names() []string {
	var names []string
	for _, d := range table() {
		names = append(names, d.Name)
	}
	slices.Sort(names)
	return names
}

// description returns the line of the table that the spec names. An unknown driver has no keys and no operations.
func (s Spec) description() driver.Description {
	for _, d := range table() {
		if d.Name == s.Driver {
			return d
		}
	}
	return driver.Description{URL: "http://${listen.client}", Kinds: always()}
}
