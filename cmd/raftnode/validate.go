package main

import (
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"strings"
	"time"
	"unicode/utf8"
)

const (
	minHeartbeatInterval = 100 * time.Millisecond // below it, a peer may get more than ten heartbeats in a second
	frameOverhead        = 64 << 10               // space in a frame for everything except keys, values and snapshot data
	maxAddressBytes      = 256                    // limit for an advertised address, because it is stored in the log
)

// validate checks the settings that depend on each other.
func (c *config) validate() error {
	var problems []error
	problem := func(wrong bool, format string, args ...any) {
		if wrong {
			problems = append(problems, fmt.Errorf(format, args...))
		}
	}
	interval, timeout := c.raft.HeartbeatInterval, c.raft.ElectionTimeout
	problem(timeout < 3*interval, "--election-timeout %v must be at least 3 × --heartbeat-interval (%v): raise it to %v, or lower --heartbeat-interval to %v",
		timeout, interval, 3*interval, (timeout / 3).Truncate(time.Millisecond))
	frame := max(c.raft.MaxBatchBytes, c.kv.MaxKeyBytes+c.kv.MaxValueBytes, c.raft.SnapshotChunkBytes) + frameOverhead
	problem(c.transport.Limits.MaxFrameBytes < frame,
		"--max-frame-bytes %s must be at least %s, to hold --max-batch-bytes, or --max-key-bytes and --max-value-bytes, or %s of a snapshot",
		formatSize(c.transport.Limits.MaxFrameBytes), formatSize(frame), formatSize(c.raft.SnapshotChunkBytes))
	problem(c.raft.LeaseReads && c.raft.DisableCheckQuorum, "--read-mode lease needs --check-quorum: turn it on, or use --read-mode read-index")
	problems = append(problems, validateClusterID(c.storage.ClusterID))
	_, port, err := splitAddress(c.rpcListen)
	problem(err == nil && port != 0 && c.rpcListen == c.httpListen, "--rpc-listen and --http-listen are both %s: use two ports", c.rpcListen)
	problem(inside(c.storage.Dir, c.eventLog), "--event-log %s is inside --data-dir %s: use a file outside", c.eventLog, c.storage.Dir)
	return errors.Join(append(problems,
		c.access.validate(c.rpcListen, c.httpListen),
		checkAdvertised("http", c.httpListen, c.httpAdvertise, "clients"),
		checkAdvertised("rpc", c.rpcListen, c.rpcAdvertise, "other nodes"))...)
}

// checkAdvertised rejects an address that others cannot use to reach this node, such as 0.0.0.0.
func checkAdvertised(server, listen, advertise, others string) error {
	if advertise != "" {
		if host, port, err := splitAddress(advertise); err != nil || unspecified(host) || port == 0 || len(advertise) > maxAddressBytes || !utf8.ValidString(advertise) {
			return fmt.Errorf("--%s-advertise %.80q must be a HOST:PORT of at most %d bytes that %s can reach", server, advertise, maxAddressBytes, others)
		}
		return nil
	}
	if host, _, err := splitAddress(listen); err == nil && unspecified(host) {
		return fmt.Errorf("--%s-listen %s has no host that %s can reach: add --%s-advertise HOST:PORT", server, listen, others, server)
	}
	return nil
}

// unspecified reports whether a listener on host accepts connections to every address.
func unspecified(host string) bool {
	ip := net.ParseIP(host)
	return host == "" || ip != nil && ip.IsUnspecified()
}

// inside reports whether a file is in a directory or below it. It returns false if file is "".
func inside(dir, file string) bool {
	if file == "" {
		return false
	}
	root, rootErr := filepath.Abs(dir)
	path, pathErr := filepath.Abs(file)
	return rootErr == nil && pathErr == nil && (path == root || strings.HasPrefix(path, root+string(filepath.Separator)))
}

// warning returns a warning about settings that are allowed but not advisable, or "".
func (c *config) warning() string {
	if c.raft.HeartbeatInterval >= minHeartbeatInterval {
		return ""
	}
	return fmt.Sprintf("--heartbeat-interval %v is below %v: a peer may get more than ten heartbeats in a second",
		c.raft.HeartbeatInterval, minHeartbeatInterval)
}

func validateClusterID(id string) error {
	if len(id) > 128 || strings.ContainsFunc(id, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return fmt.Errorf("--cluster-id %q must be at most 128 visible ASCII characters", id)
	}
	return nil
}
