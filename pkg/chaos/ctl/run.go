package ctl

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"whitewater/pkg/bearer"
	"whitewater/pkg/certs"
	"whitewater/pkg/chaos"
)

// The exit codes.
const (
	exitDone   = 0
	exitFailed = 1
	exitUsage  = 3
)

// URLVariable is the environment variable with the URL of the server. TokenFlag and TokenVariable name the file with the server's token.
// CAVariable names the file with the CA that signed the server's certificate.
const (
	URLVariable   = "CHAOSPROXY_URL"
	TokenVariable = "CHAOSPROXY_TOKEN_FILE"
	CAVariable    = "CHAOSPROXY_TLS_CA"
	TokenFlag     = "token-file"
)

const (
	theirVariable = "TOXIPROXY_URL"
	defaultHost   = "localhost:8474"
	defaultURL    = "http://" + defaultHost
)

// Environment holds the parts of the process environment that a command uses.
type Environment struct {
	Getenv         func(string) string
	Stdin          io.Reader
	Stdout, Stderr io.Writer
}

// globals are the flags that every command has.
type globals struct {
	host      string
	tokenFile string
	caFile    string
	wait      time.Duration
	json      bool
	help      bool
}

func (g *globals) define(flags *pflag.FlagSet, env Environment) {
	host := cmp.Or(env.Getenv(URLVariable), env.Getenv(theirVariable))
	flags.StringVar(&g.host, "host", cmp.Or(g.host, host), "URL of the server; or set "+URLVariable+" or "+theirVariable)
	flags.StringVar(&g.tokenFile, TokenFlag, cmp.Or(g.tokenFile, env.Getenv(TokenVariable)), "file with the token that the server requires; or set "+TokenVariable)
	flags.StringVar(&g.caFile, "tls-ca", cmp.Or(g.caFile, env.Getenv(CAVariable)), "PEM file with the authority that signed the server's certificate; or set "+CAVariable)
	flags.DurationVar(&g.wait, "wait", g.wait, "how long to wait for a server that does not listen yet")
	flags.BoolVar(&g.json, "json", g.json, "print the response of the server, as JSON")
	flags.BoolVarP(&g.help, "help", "h", g.help, "print this and exit")
	flags.Lookup("host").DefValue, flags.Lookup(TokenFlag).DefValue, flags.Lookup("tls-ca").DefValue = defaultURL, "", ""
}

// Run runs a command line and returns the exit code.
func Run(ctx context.Context, args []string, env Environment) int {
	name := ""
	err := run(ctx, args, env, &name)
	if err == nil {
		return exitDone
	}
	place := strings.TrimSpace("chaosproxy ctl " + name)
	code, text := exitFailed, explain(err)+roleAdvice(err, args)
	if usage, ok := errors.AsType[usageError](err); ok {
		code, text = exitUsage, fmt.Sprintf("%s (see %s --help)", usage.text, place)
	}
	_, _ = fmt.Fprintf(env.Stderr, "%s: %s\n", place, text) // if this fails, there is no place to report it
	return code
}

// run parses and runs a command line. It stores the command's name in *name, so that Run can use it in error messages.
func run(ctx context.Context, args []string, env Environment, name *string) error {
	g := globals{wait: defaultWait}
	before := newFlags()
	g.define(before, env)
	before.SetInterspersed(false)
	if err := before.Parse(args); err != nil {
		return usageError{err.Error()}
	}
	if g.help {
		_, err := io.WriteString(env.Stdout, overview(before))
		return err
	}
	c, rest, err := find(before.Args())
	if err != nil {
		return err
	}
	*name = c.name()
	flags := newFlags()
	do := c.setup(flags)
	g.define(flags, env)
	if err := flags.Parse(rest); err != nil {
		return usageError{err.Error()}
	}
	if g.help {
		_, err := io.WriteString(env.Stdout, c.help(flags))
		return err
	}
	if err := c.checkArguments(flags.Args()); err != nil {
		return err
	}
	base, err := baseURL(cmp.Or(g.host, defaultHost), g.caFile != "")
	if err != nil {
		return err
	}
	var trust *tls.Config
	if g.caFile != "" {
		if trust, err = certs.Trust(g.caFile); err != nil {
			return usagef("--tls-ca: %v", err)
		}
	}
	client := chaos.NewTLSClient(base, trust)
	defer client.Close()
	if client.Token, err = bearer.ReadFile(g.tokenFile); err != nil {
		return usagef("--%s: %v", TokenFlag, err)
	}
	s := &session{client: client, url: base, json: g.json, in: env.Stdin, out: env.Stdout, notes: env.Stderr}
	return retryWhileRefused(ctx, g.wait, func() error { return do(ctx, s, flags.Args()) })
}

func newFlags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("ctl", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.SortFlags = false
	return flags
}

// baseURL adds the scheme to an address without one. If encrypted is set, it rejects http, which would expose the token.
func baseURL(host string, encrypted bool) (string, error) {
	text, scheme := host, "http://"
	if encrypted {
		scheme = "https://"
	}
	if !strings.Contains(text, "://") {
		text = scheme + text
	}
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return "", usagef("--host %q: must be a URL such as %s, or host:port", host, defaultURL)
	}
	if encrypted && u.Scheme != "https" {
		return "", usagef("--host %q does not use TLS: write https://, or remove --tls-ca and %s", host, CAVariable)
	}
	return text, nil
}

// explain returns the message to print for err. It adds advice to errors about the token, TLS and the server's address.
func explain(err error) string {
	if errors.Is(err, chaos.ErrUnauthorized) {
		return fmt.Sprintf("the token is missing or wrong: give its file with --%s or %s", TokenFlag, TokenVariable)
	}
	if _, untrusted := errors.AsType[x509.UnknownAuthorityError](err); untrusted {
		return fmt.Sprintf("%v: give the authority's certificate with --tls-ca or %s", err, CAVariable)
	}
	if errors.Is(err, http.ErrSchemeMismatch) {
		return fmt.Sprintf("the server does not use TLS: write http:// in --host, and remove --tls-ca and %s", CAVariable)
	}
	if strings.Contains(err.Error(), "HTTP request to an HTTPS server") { // the response of net/http
		return fmt.Sprintf("the server uses TLS: write https:// in --host, and give the authority's certificate with --tls-ca or %s", CAVariable)
	}
	if rejected, ok := errors.AsType[*chaos.Error](err); ok {
		return rejected.Text
	}
	if dial, ok := errors.AsType[*net.OpError](err); ok && dial.Op == "dial" {
		return fmt.Sprintf("no chaosproxy answers: %v; give its address with --host or %s", dial, URLVariable)
	}
	return err.Error()
}
