package observer

import (
	"fmt"
	"net/url"
	"strings"
	"time"

	"whitewater/internal/base/localnodes"
	"whitewater/internal/base/shell"
)

// firstLocalPort is where n1 of raftnode --local listens for clients.
const firstLocalPort = 8101

// Options are the flags of the command.
type Options struct {
	Local     int           // number of nodes that were started with raftnode --local; 0: Addresses has the nodes
	Addresses []string      // where the nodes listen for clients: HOST:PORT or URLs
	For       time.Duration // how long to scrape
	Wait      time.Duration // how long to wait for the nodes and a leader before that
	WriteKey  string        // the key to overwrite; "": nothing is written
	Out       string        // a new folder in this one gets the results; "": none are kept
	TokenFile string
	CAFile    string
}

func (o Options) validate() error {
	switch {
	case o.Local < 0 || o.Local > localnodes.Max:
		return shell.Usage("--local %d: must be the number of nodes, from 1 to %d", o.Local, localnodes.Max)
	case o.Local > 0 && len(o.Addresses) > 0:
		return shell.Usage("--local and addresses are both given: use one of them")
	case o.Local == 0 && len(o.Addresses) == 0:
		return shell.Usage("no nodes: give --local 3, or the HOST:PORT where each node listens for clients")
	case o.For < time.Second:
		return shell.Usage("--for %v: must be at least 1s, because heartbeats are counted by the second", o.For)
	case o.Wait < 0:
		return shell.Usage("--wait %v: must not be negative", o.Wait)
	}
	return nil
}

// nodes returns the nodes that the options name.
func (o Options) nodes() ([]node, error) {
	scheme := "http://"
	if o.CAFile != "" {
		scheme = "https://"
	}
	var nodes []node
	for i := range o.Local {
		nodes = append(nodes, node{name: localnodes.Name(i + 1), url: fmt.Sprintf("%s127.0.0.1:%d", scheme, firstLocalPort+i)})
	}
	for _, address := range o.Addresses {
		base, ok := baseURL(address, scheme)
		if !ok {
			return nil, shell.Usage("address %q: must be the HOST:PORT where a node listens for clients, or its URL", address)
		}
		nodes = append(nodes, node{name: base.Host, url: base.Scheme + "://" + base.Host})
	}
	return nodes, nil
}

// baseURL parses a URL without a path, or HOST:PORT.
func baseURL(address, defaultScheme string) (*url.URL, bool) {
	if !strings.Contains(address, "://") {
		u, ok := baseURL(defaultScheme+address, "")
		return u, ok && u.Port() != ""
	}
	u, err := url.Parse(address)
	if err != nil {
		return nil, false
	}
	isHTTP := u.Scheme == "http" || u.Scheme == "https"
	return u, isHTTP && u.Hostname() != "" && strings.Trim(u.Path, "/") == ""
}
