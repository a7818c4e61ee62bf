package cluster

import (
	"encoding/json"
	"errors"
	"fmt"

	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/record"
)

// Wipe deletes the data directories of nodes that are down, and writes a wipe event into their event logs. For each node, "directories" has
// the data directory id that the members have recorded.
func (c *Cluster) Wipe(ids []string, directories map[string]string) error {
	nodes, err := c.find(ids)
	if err != nil {
		return err
	}
	for _, n := range nodes {
		switch {
		case c.hasProcess(n.ID):
			return fmt.Errorf("cannot wipe %s while it is %s: kill it first", n.ID, c.State(n.ID))
		case n.process == nil:
			return fmt.Errorf("cannot wipe %s: it has never run", n.ID)
		}
	}
	for _, n := range nodes {
		if err := errors.Join(c.endSides(n), n.wipe(directories[n.ID])); err != nil {
			return fmt.Errorf("wipe %s: %w", n.ID, err)
		}
		c.setState(n, Absent)
		if n.EventLog() == "" {
			c.watcher.forget(n.ID)
		}
	}
	return nil
}

func (n *Node) wipe(directory string) error {
	files := n.host.Files()
	if err := errors.Join(files.Remove(n.DataDir()), files.Remove(initMark)); err != nil {
		return err
	}
	if n.disk != nil {
		if err := n.disk.Forget(); err != nil {
			return err
		}
	}
	if n.EventLog() == "" {
		return nil
	}
	mono := record.Monotonic()
	line, err := json.Marshal(observe.Event{
		Seq: 1, Inc: fmt.Sprintf("wipe-%d", mono), Mono: mono, Node: n.ID, Event: observe.EventWipe, Directory: directory,
	})
	if err != nil {
		return err
	}
	log, err := files.Append(n.host.File(n.EventLog()))
	if err != nil {
		return err
	}
	_, err = log.Write(append(line, '\n'))
	return errors.Join(err, log.Close())
}
