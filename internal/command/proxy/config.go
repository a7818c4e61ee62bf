package proxy

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"whitewater/internal/base/kubeenv"
	"whitewater/internal/base/localnodes"
	"whitewater/internal/base/version"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/ctl"
	"whitewater/pkg/completion"
)

// helpWidth is the column at which --help wraps.
const helpWidth = 100

// config is the settings from flags, environment and config file.
type config struct {
	listen       string
	file         string
	local        int
	links        []chaos.Proxy
	seed         uint64
	proxyMetrics bool
	witness      bool
	logLevel     slog.Level
	logFormat    string
	limits       chaos.Limits
	records      records
	toxiproxy    toxiproxyFlags
	access       access
}

// errAnswered ends the program after --help or --version.
var errAnswered = errors.New("answered")

const envPrefix = "CHAOSPROXY_"

// parse reads the flags, then CHAOSPROXY_* for flags that are not given, then the config file. It reports all errors at once.
func parse(args, environ []string, stdout io.Writer) (config, error) {
	var c config
	var problems []error
	flags := c.flagSet(&problems)
	printVersion := flags.Bool("version", false, "print the version and exit")
	help := flags.BoolP("help", "h", false, "print this and exit")

	args, err := withTwoDashes(flags, args)
	if err != nil {
		return c, err
	}
	if err := flags.Parse(args); err != nil {
		problems = append(problems, fmt.Errorf("%w (see chaosproxy --help)", err))
	}
	switch {
	case *help:
		_, err := fmt.Fprintf(stdout, "Usage: chaosproxy [flags]\n       chaosproxy ctl COMMAND, to control a running one (see chaosproxy ctl --help)\n       chaosproxy completion bash|zsh|fish, to complete commands and flags in a shell\n\n%s\nEach flag can be given as an environment variable, --log-level as %sLOG_LEVEL.\n", completion.FlagHelp(flags, helpWidth), envPrefix)
		return c, errors.Join(errAnswered, err)
	case *printVersion, slices.Equal(args, []string{"version"}):
		_, err := fmt.Fprintf(stdout, "chaosproxy %s\n", version.String())
		return c, errors.Join(errAnswered, err)
	case flags.NArg() > 0:
		problems = append(problems, fmt.Errorf("unexpected argument %q: chaosproxy takes only flags (see chaosproxy --help)", flags.Arg(0)))
	}
	unknown := errors.Join(fromEnvironment(flags, environ), logLevel(flags, environ))
	err = errors.Join(unknown, c.toxiproxy.settle(flags, &c), c.access.read(), c.finish())
	return c, errors.Join(errors.Join(problems...), err)
}

// flagSet binds the flags to c. During parsing, each invalid value adds an error to problems.
func (c *config) flagSet(problems *[]error) *pflag.FlagSet {
	flags := pflag.NewFlagSet("chaosproxy", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.SortFlags = false
	check := func(name, rule string, valid func() bool) {
		f := flags.Lookup(name)
		f.Value = &checked{Value: f.Value, source: "--" + name, rule: rule, fallback: f.DefValue, valid: valid, problems: problems}
	}
	positive := func(to *int, name string, value int, usage string) {
		flags.IntVar(to, name, value, usage)
		check(name, "a whole number of at least 1", func() bool { return *to >= 1 })
	}
	flags.StringVar(&c.listen, "listen", "127.0.0.1:8474", "address of the control API and /metrics; port 0 takes a free port; an empty host means loopback")
	check("listen", "host:port; 0.0.0.0 is every interface", c.listenOn)
	c.toxiproxy.add(flags, check)
	c.access.addFlags(flags, check)
	flags.IntVar(&c.local, "local", 0, "create the links between `N` nodes on this machine; start each with raftnode --local N --proxied")
	check("local", fmt.Sprintf("a number of nodes from 2 to %d", localnodes.Max), func() bool { return c.local >= 2 && c.local <= localnodes.Max })
	flags.StringVar(&c.file, "config", "", "file with links to create at the start: a body of POST /populate")
	flags.Uint64Var(&c.seed, "seed", 0, "seed of all random decisions; 0 chooses a random seed and logs it")
	check("seed", "a whole number from 0 to 18446744073709551615", nil)
	flags.BoolVar(&c.proxyMetrics, "proxy-metrics", false, "expose toxiproxy_* metrics in addition to chaosproxy_*")
	check("proxy-metrics", "true or false", nil)
	flags.BoolVar(&c.witness, "witness", true, "check Raft's messages on msgpack-rpc links: GET /witness, chaosproxy_witness_*")
	check("witness", "true or false", nil)
	level := flags.String("log-level", "info", "debug, info, warn or error")
	check("log-level", "debug, info, warn or error", func() bool { return c.logLevel.UnmarshalText([]byte(*level)) == nil })
	flags.StringVar(&c.logFormat, "log-format", "text", "text or json")
	check("log-format", "text or json", func() bool { return c.logFormat == "text" || c.logFormat == "json" })
	positive(&c.limits.MaxFrameBytes, "max-frame-bytes", 16<<20, "maximum bytes of a frame on a msgpack-rpc link")
	positive(&c.limits.MaxConnections, "max-connections", 4096, "maximum number of open connections per link; further ones are reset")
	positive(&c.limits.MaxBufferedBytes, "max-buffered-bytes", 64<<20, "maximum bytes that faults hold back, per connection and direction; at this limit the proxy stops reading")
	positive(&c.limits.MaxBufferedTotal, "max-buffered-total", 512<<20, "maximum bytes that faults hold back across all connections; at this limit the proxy stops reading from connections with more than 1 MiB")
	c.records.addFlags(flags)
	completion.Choices(flags, "log-level", "debug", "info", "warn", "error")
	completion.Choices(flags, "log-format", "text", "json")
	return flags
}

// listenOn reports whether the listen address is valid. If the address has no host, listenOn adds 127.0.0.1, because net.Listen would
// otherwise listen on every interface.
func (c *config) listenOn() bool {
	host, port, err := net.SplitHostPort(c.listen)
	if err != nil {
		return false
	}
	if host == "" {
		c.listen = net.JoinHostPort("127.0.0.1", port)
	}
	_, err = strconv.ParseUint(port, 10, 16)
	return err == nil
}

// fromEnvironment sets the flags that are not given, and reports variables that belong to no flag.
func fromEnvironment(flags *pflag.FlagSet, environ []string) error {
	given := make(map[string]string)
	for _, variable := range kubeenv.WithoutServices(environ) {
		if name, value, _ := strings.Cut(variable, "="); strings.HasPrefix(name, envPrefix) {
			given[name] = value
		}
	}
	// These are for chaosproxy ctl, and can be set in the same shell.
	delete(given, ctl.URLVariable)
	delete(given, ctl.CAVariable)
	var errs []error
	flags.VisitAll(func(f *pflag.Flag) {
		name := envPrefix + strings.ToUpper(strings.ReplaceAll(f.Name, "-", "_"))
		value, ok := given[name]
		if !ok || f.Name == "help" || f.Name == "version" {
			return
		}
		delete(given, name)
		if f.Changed {
			return
		}
		if v, ok := f.Value.(*checked); ok {
			v.source = name
		}
		if err := flags.Set(f.Name, value); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", name, err))
		}
	})
	for _, name := range slices.Sorted(maps.Keys(given)) {
		errs = append(errs, fmt.Errorf("%s does not match any flag: unset it; --help lists the flags, and CHAOSPROXY_LISTEN sets --listen", name))
	}
	return errors.Join(errs...)
}

// finish reads the files of --replay and --config. It chooses a random seed if none was given.
func (c *config) finish() error {
	if err := c.records.read(c); err != nil {
		return err
	}
	if c.seed == 0 {
		c.seed = rand.Uint64()
	}
	if c.file == "" {
		return nil
	}
	text, err := os.ReadFile(c.file)
	if err == nil {
		err = json.Unmarshal(text, &c.links)
	}
	if err != nil {
		return fmt.Errorf("--config %s: %w", c.file, err)
	}
	return nil
}

// logger returns a logger with the level and format of the flags.
func (c *config) logger(w io.Writer) *slog.Logger {
	options := &slog.HandlerOptions{Level: c.logLevel}
	if c.logFormat == "json" {
		return slog.New(slog.NewJSONHandler(w, options))
	}
	return slog.New(slog.NewTextHandler(w, options))
}

func (c *config) options(log *slog.Logger, api net.Addr) chaos.Options {
	log.Info("starting", "seed", c.seed, "api", api, "token", c.access.token != "", "tls", c.access.cert != "")
	return chaos.Options{
		Seed: c.seed, Logger: log, Limits: c.limits, Version: apiVersion(), Token: c.access.token, ListenHost: linkHost(api),
		ProxyMetrics: c.proxyMetrics, NoRuntimeMetrics: !c.toxiproxy.runtime,
	}
}
