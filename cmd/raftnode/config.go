package main

import (
	"errors"
	"log/slog"
	"slices"

	"github.com/spf13/pflag"

	"whitewater/pkg/kv"
	"whitewater/pkg/raft"
	"whitewater/pkg/raft/storage"
	"whitewater/pkg/raft/transport"
	"whitewater/pkg/wire"
)

// config holds all settings of a node. The flags write directly into the Options of each package, which also define the defaults.
type config struct {
	raft      raft.Options
	kv        kv.Options
	storage   storage.Options
	transport transport.Options
	access    access

	local         int
	proxied       bool
	peerList      string // --peers
	voterList     string // --bootstrap
	join          bool
	rpcListen     string
	rpcAdvertise  string
	httpListen    string
	httpAdvertise string
	logLevel      slog.Level
	logJSON       bool
	eventLog      string
	allEvents     bool // see completeEvents
	printConfig   bool
	version       bool

	peers   []peer            // parsed from peerList
	sources map[string]string // where the value of each flag comes from
}

func defaults() *config {
	options := raft.Options{}.WithDefaults()
	options.DiskTimeout = 0 // the default is derived later from --election-timeout
	return &config{
		raft:      options,
		kv:        kv.Options{}.WithDefaults(),
		transport: transport.Options{Limits: wire.Limits{}.WithDefaults()},
		sources:   map[string]string{},
	}
}

// load reads the settings and checks them. The error reports everything that is wrong, or is pflag.ErrHelp.
func load(args, environ []string) (*config, *pflag.FlagSet, error) {
	c := defaults()
	c.allEvents = slices.Contains(environ, completeEvents)
	f := c.flagSet()
	problems, err := c.parse(f, args, environ)
	if err != nil || c.version {
		return c, f, err
	}
	return c, f, errors.Join(problems, c.derive(f), c.validate())
}
