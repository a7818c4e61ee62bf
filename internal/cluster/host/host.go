package host

import (
	"context"
	"errors"
	"io"
	"time"

	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/tracer"
	"whitewater/internal/system"
)

// Programs are those that a host has. They can be used before any node exists, and from any goroutine.
type Programs interface {
	// Find returns the absolute path of a program. The error says how to install it.
	Find(name string) (string, error)
	// File returns where the harness can read a file that the programs know by this path.
	File(path string) string
	// Run runs a command to its end, as a client would: no fault of the node acts on it, except that in an image it shares the node's
	// network. An error means that it has no exit code.
	Run(ctx context.Context, words []string, stdout, stderr io.Writer) (Result, error)
}

// Result is how a command has ended.
type Result struct {
	Code int
	Used time.Duration // processor time
}

// Host is where one node runs. Only one goroutine at a time may call Start, Disk, PowerOff and Close.
type Host interface {
	Programs
	// Place returns the node's folder and addresses as its programs see them. They never change.
	Place() system.Place
	// Files returns the node's folder within that of the run.
	Files() Folder
	// Start starts a process, whose output is appended to logs in Files. That folder must exist.
	Start(Command) (Process, error)
	// OwnNetwork returns what calls a function in the host's network namespace; nil if it shares that of the harness.
	OwnNetwork() func(func() error) error
	// Disk makes a disk that can fail, for the node's data directory. A host that cannot returns [errors.ErrUnsupported].
	Disk() (*disk.Disk, error)
	// PowerOff makes the host forget what was only in its memory. Its processes must have ended; the next Start boots it. With
	// keepMonotonic, CLOCK_MONOTONIC stays that of the harness.
	PowerOff(keepMonotonic bool)
	// Close frees the addresses and all else but the files. The processes must have ended.
	Close() error
}

// Owned is a host as its own node sees it. New methods go here, because [Host] is a part of the released API.
type Owned interface {
	Host
	// ShareClock makes the commands that Run starts from now on guests of the node's tracer.
	ShareClock(*tracer.Tracer)
}

// ErrOrdinaryUser is returned by Start if the system must not run as root, and no other user can be had.
var ErrOrdinaryUser = errors.New("ordinary_user")
