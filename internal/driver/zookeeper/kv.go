package zookeeper

import (
	"errors"

	"github.com/go-zookeeper/zk"

	"whitewater/internal/driver"
	"whitewater/pkg/harness/load"
)

// zooKV keeps the value of a key in the znode /KEY/value.
//
// The version of a znode begins again at 0 after a delete, so it alone cannot show that a value is unchanged. Therefore /KEY stays for
// ever, and its version counts the deletes.
type zooKV struct {
	conn  *zk.Conn
	reads string
	key   string // path
}

const anyVersion = -1

func (kv zooKV) value() string { return kv.key + "/value" }

// execute repeats the operation until no other write comes between its requests.
func (kv zooKV) execute(op *load.Operation) error {
	for {
		err := kv.attempt(op)
		if !errors.Is(err, zk.ErrBadVersion) && !errors.Is(err, zk.ErrNodeExists) && !errors.Is(err, zk.ErrNoNode) {
			return err
		}
	}
}

// attempt relies on a quorum ordering every write, also one that fails.
func (kv zooKV) attempt(op *load.Operation) error {
	switch op.Kind {
	case load.Put:
		if _, err := kv.conn.Set(kv.value(), []byte(op.Input), anyVersion); !errors.Is(err, zk.ErrNoNode) {
			return err
		}
		return kv.create(op.Input)
	case load.Delete:
		_, err := kv.conn.Multi(&zk.DeleteRequest{Path: kv.value(), Version: anyVersion}, &zk.SetDataRequest{Path: kv.key, Version: anyVersion})
		if op.Found = err == nil; errors.Is(err, zk.ErrNoNode) {
			return nil
		}
		return err
	}
	old, err := kv.read()
	switch {
	case err != nil:
		return driver.NotApplied(err)
	case op.Kind == load.Get:
		op.Output, op.Found = old.text, old.found
	case op.Kind == load.Append:
		err = kv.replace(old, old.text+op.Input)
	case old.text == op.ExpectValue:
		err = kv.replace(old, op.Input)
		op.Swapped = err == nil
	}
	return err
}

// zooValue is what a read saw.
type zooValue struct {
	text             string
	found            bool
	version, deletes int32
}

// read first brings the node up to date. A node answers reads from its own copy, and sync asks only the leader, which may be deposed. Only
// a write makes the next read linearizable: see "Consistency Guarantees" in ZooKeeper's manual, "ZooKeeper Internals".
func (kv zooKV) read() (v zooValue, err error) {
	switch kv.reads {
	case driver.ReadsAfterWrite:
		_, err = kv.conn.Set("/", nil, anyVersion)
	case driver.ReadsAfterSync:
		_, err = kv.conn.Sync(kv.key)
	}
	if err != nil {
		return v, err
	}
	var text []byte
	var key, value *zk.Stat
	if _, key, err = kv.conn.Get(kv.key); err == nil {
		text, value, err = kv.conn.Get(kv.value())
	}
	switch {
	case errors.Is(err, zk.ErrNoNode):
		return v, nil
	case err != nil:
		return v, err
	}
	return zooValue{text: string(text), found: true, version: value.Version, deletes: key.Version}, nil
}

// replace writes a value if the key has not changed since a read.
func (kv zooKV) replace(old zooValue, text string) error {
	if !old.found {
		return kv.create(text)
	}
	_, err := kv.conn.Multi(
		&zk.CheckVersionRequest{Path: kv.key, Version: old.deletes},
		&zk.SetDataRequest{Path: kv.value(), Data: []byte(text), Version: old.version},
	)
	return err
}

func (kv zooKV) create(text string) error {
	if _, err := kv.conn.Create(kv.key, nil, 0, zk.WorldACL(zk.PermAll)); err != nil && !errors.Is(err, zk.ErrNodeExists) {
		return driver.NotApplied(err)
	}
	_, err := kv.conn.Create(kv.value(), []byte(text), 0, zk.WorldACL(zk.PermAll))
	return err
}
