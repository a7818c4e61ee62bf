package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"

	"github.com/spf13/pflag"

	"whitewater/internal/base/localnodes"
	"whitewater/pkg/bearer"
	"whitewater/pkg/certs"
	"whitewater/pkg/kv/httpclient"
)

// urlVariable is the environment variable that gives the default of --url.
const urlVariable = envPrefix + "URL"

// session holds the settings and the client of a command that sends requests to a cluster.
type session struct {
	urls    []string
	named   bool // the user has given the urls
	json    bool
	args    []string
	stdout  io.Writer
	client  *httpclient.Client
	connect func(urls ...string) *httpclient.Client
}

// clientCommand adds the flags that all client commands share, and returns an action that runs the callback and uses its exit code. If the
// callback returns exitOK with an error, the code becomes exitFailed.
func clientCommand(flags *pflag.FlagSet, do func(ctx context.Context, s *session) (int, error)) action {
	s := &session{}
	var addresses, authorities, tokenFile string
	flags.StringVar(&addresses, "url", os.Getenv(urlVariable), "`ADDRESSES` where nodes listen for clients, HOST:PORT or URLs with commas between them; one is enough; or set "+urlVariable+" (default 127.0.0.1:8101 to 8109)")
	flags.StringVar(&authorities, "tls-ca", os.Getenv(envName("tls-ca")), "PEM `FILE` with the authorities that sign the nodes' certificates; or set "+envName("tls-ca"))
	flags.StringVar(&tokenFile, "token-file", os.Getenv(envName("token-file")), "`FILE` whose first line is a token that the nodes accept; or set "+envName("token-file"))
	flags.BoolVar(&s.json, "json", false, "print JSON")
	for _, name := range []string{"url", "tls-ca", "token-file"} {
		flags.Lookup(name).DefValue = ""
	}
	return func(args []string, stdout, stderr io.Writer) int {
		s.args, s.stdout = args, stdout
		code, err := exitSettings, s.prepare(addresses, authorities, tokenFile)
		if err == nil {
			if code, err = do(context.Background(), s); err != nil && code == exitOK {
				code = exitFailed
			}
		}
		if err != nil {
			fmt.Fprintf(stderr, "raftnode: %s: %s\n", flags.Name(), s.explain(err))
		}
		return code
	}
}

// prepare reads the files and the addresses.
func (s *session) prepare(addresses, authorities, tokenFile string) (err error) {
	var token bearer.Token
	if tokenFile != "" {
		tokens, err := bearer.ReadAll(tokenFile)
		if err != nil {
			return fmt.Errorf("--token-file: %w", err)
		}
		token = tokens[0]
	}
	scheme, trust := "http://", (*tls.Config)(nil)
	if authorities != "" {
		scheme = "https://"
		if trust, err = certs.Trust(authorities); err != nil {
			return fmt.Errorf("--tls-ca: %w", err)
		}
	}
	s.named = addresses != ""
	s.urls, err = baseURLs(cmp.Or(addresses, localAddresses()), scheme)
	s.connect = func(urls ...string) *httpclient.Client { return httpclient.New(urls, token, trust) }
	s.client = s.connect(s.urls...)
	return err
}

// localAddresses returns the client addresses of nodes that were started with --local, separated by commas.
func localAddresses() string {
	var all []string
	for i := range localnodes.Max {
		all = append(all, fmt.Sprintf("127.0.0.1:%d", 8101+i))
	}
	return strings.Join(all, ",")
}

// baseURLs parses --url. An address without a scheme gets one.
func baseURLs(addresses, scheme string) ([]string, error) {
	var urls []string
	for address := range strings.SplitSeq(addresses, ",") {
		text := address
		if !strings.Contains(text, "://") {
			text = scheme + text
		}
		u, err := url.Parse(text)
		if err != nil || u.Port() == "" && !strings.Contains(address, "://") || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" || strings.Trim(u.Path, "/") != "" {
			return nil, fmt.Errorf("--url %q: must be the HOST:PORT where a node listens for clients, or its URL", address)
		}
		urls = append(urls, u.Scheme+"://"+u.Host)
	}
	return urls, nil
}

// do sends a request and returns the response's body and headers.
func (s *session) do(ctx context.Context, r httpclient.Request) ([]byte, http.Header, error) {
	response, err := s.client.Do(ctx, r)
	if err != nil {
		return nil, nil, err
	}
	body, err := io.ReadAll(response.Body)
	return body, response.Header, errors.Join(err, response.Body.Close())
}

// answer prints the response's body if --json is set. Otherwise it decodes the body into v and prints what text() returns.
func (s *session) answer(body []byte, v any, text func() string) error {
	if s.json {
		_, err := s.stdout.Write(body)
		return err
	}
	if err := json.Unmarshal(body, v); err != nil {
		return fmt.Errorf("the response is not from a raftnode: %w", err)
	}
	_, err := fmt.Fprintln(s.stdout, text())
	return err
}

// explain returns the text of an error, with what the user can do.
func (s *session) explain(err error) string {
	refused, _ := errors.AsType[*httpclient.Error](err)
	_, untrusted := errors.AsType[x509.UnknownAuthorityError](err)
	dial, _ := errors.AsType[*net.OpError](err)
	switch {
	case refused != nil && refused.Code == "unauthorized":
		return "the token is missing or wrong: give its file with --token-file or " + envName("token-file")
	case refused != nil && refused.Code == "" && strings.Contains(refused.Message, "HTTPS"):
		return "the node uses TLS: give the file of its authorities with --tls-ca or " + envName("tls-ca")
	case untrusted:
		return fmt.Sprintf("%v: give the file of the nodes' authorities with --tls-ca or %s", err, envName("tls-ca"))
	case errors.Is(err, http.ErrSchemeMismatch):
		return "the node does not use TLS: leave out --tls-ca, and write http:// in --url"
	case errors.Is(err, httpclient.ErrSilent) && httpclient.Unreachable(err):
		return fmt.Sprintf("%v: it may be frozen; give the addresses of other nodes with --url or %s", err, urlVariable)
	case dial != nil && dial.Op == "dial":
		return fmt.Sprintf("no node answers at %s (%v): start one, or give the address of another with --url or %s", s.places(), dial.Err, urlVariable)
	}
	return err.Error()
}

// places lists where the command has looked for nodes.
func (s *session) places() string {
	if len(s.urls) <= 3 {
		return strings.Join(s.urls, ", ")
	}
	return s.urls[0] + " … " + s.urls[len(s.urls)-1]
}
