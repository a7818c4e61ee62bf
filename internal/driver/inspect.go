package driver

import (
	"context"
	"net/http"
)

// Inspector is a driver that knows more of a node than the status of a system file can say. The console shows it.
type Inspector interface {
	// Inspect asks the node with this client URL for its state.
	Inspect(ctx context.Context, client *http.Client, url string) (NodeState, error)
	// SnapshotIndex asks it for the last entry in its newest snapshot.
	SnapshotIndex(ctx context.Context, client *http.Client, url string) (uint64, error)
	// Arguments returns the arguments with which the system's own program asks it for an action of the system file; nil: it cannot.
	Arguments(action, target, url string) []string
}

// NodeState is what a node says about itself.
type NodeState struct {
	Role    string   `json:"role"` // leader, follower, or another word during an election
	Term    uint64   `json:"term"`
	Leader  string   `json:"leader"` // the node that it follows
	Last    uint64   `json:"last_index"`
	Commit  uint64   `json:"commit_index"`
	Applied uint64   `json:"applied_index"`
	Members []string `json:"members"`

	Heartbeats Heartbeats `json:"heartbeats"`
}

// Heartbeats counts the heartbeats of a node to the peer that got the most.
type Heartbeats struct {
	LastSecond int `json:"last_second"`
	Peak       int `json:"peak"` // in any second since the node started
}
