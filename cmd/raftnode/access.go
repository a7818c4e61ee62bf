package main

import (
	"errors"
	"fmt"
	"net"

	"github.com/spf13/pflag"

	"whitewater/pkg/bearer"
	"whitewater/pkg/certs"
)

// access says who can use the ports of a node.
type access struct {
	tls       certs.Files
	tokenFile string
	insecure  bool
}

func (a *access) addFlags(f *pflag.FlagSet) {
	f.StringVar(&a.tls.Cert, "tls-cert", "", "PEM `FILE` with this node's certificate, whose common name is --id; turns TLS on for other nodes and for clients")
	f.StringVar(&a.tls.Key, "tls-key", "", "PEM `FILE` with the key of --tls-cert")
	f.StringVar(&a.tls.CA, "tls-ca", "", "PEM `FILE` with the authorities that sign the nodes' certificates")
	f.StringVar(&a.tokenFile, "token-file", "", "`FILE` with one token on each line: clients must send the header Authorization: Bearer TOKEN")
	f.VarPF(boolean(&a.insecure, true), "insecure", "", "allow other machines to connect without TLS and without a token").NoOptDefVal = "true"
}

// encrypted reports whether the node uses TLS.
func (a *access) encrypted() bool { return a.tls != certs.Files{} }

// scheme returns the scheme of the node's URL.
func (a *access) scheme() string {
	if a.encrypted() {
		return "https://"
	}
	return "http://"
}

// validate rejects incomplete TLS settings, and ports that anybody in the network could use.
func (a *access) validate(rpcListen, httpListen string) error {
	var problems []error
	for _, file := range []struct{ flag, path string }{{"cert", a.tls.Cert}, {"key", a.tls.Key}, {"ca", a.tls.CA}} {
		if a.encrypted() && file.path == "" {
			problems = append(problems, fmt.Errorf("--tls-%s is missing: TLS needs --tls-cert, --tls-key and --tls-ca; raftnode certs makes such files", file.flag))
		}
	}
	const remedy = "or, in a network that you trust, --insecure"
	if !a.insecure && !a.encrypted() && !isLoopback(rpcListen) {
		problems = append(problems, fmt.Errorf("--rpc-listen %s: other machines can connect, and everyone who does can change the data: give --tls-cert, --tls-key and --tls-ca, %s", rpcListen, remedy))
	}
	if !a.insecure && (!a.encrypted() || a.tokenFile == "") && !isLoopback(httpListen) {
		problems = append(problems, fmt.Errorf("--http-listen %s: other machines can connect: give --tls-cert, --tls-key, --tls-ca and --token-file, %s", httpListen, remedy))
	}
	return errors.Join(problems...)
}

// isLoopback reports whether only this machine can connect to an address. It also returns true if the address is missing or cannot be
// resolved, because a later check reports that problem more clearly.
func isLoopback(address string) bool {
	resolved, err := net.ResolveTCPAddr("tcp", address)
	return address == "" || err != nil || resolved.IP.IsLoopback()
}

// secure reads the tokens and the certificates, and follows their files. With certificates, clients and other nodes must use TLS.
func (n *node) secure() error {
	n.registry.MustRegister(newExpiryMetric(n))
	var err error
	if file := n.config.access.tokenFile; file != "" {
		if n.config.kv.Tokens, err = bearer.Load(file, n.logger); err != nil {
			return fmt.Errorf("--token-file %w: %w", errUnusable, err)
		}
		n.watch(n.config.kv.Tokens.Watch)
	}
	n.config.kv.LocalOnly = n.config.kv.Tokens == nil && !n.config.access.insecure
	if !n.config.access.encrypted() {
		return nil
	}
	if n.identity, err = certs.Load(n.config.access.tls, string(n.config.raft.ID), n.logger); err != nil {
		return fmt.Errorf("the files of --tls-cert, --tls-key and --tls-ca %w: %w", errUnusable, err)
	}
	n.config.transport.Security = n.identity
	n.identity.ClientAddress = advertised(n.config.httpAdvertise, n.config.httpListen, n.http)
	n.identity.HandshakeTimeout = 2 * n.config.raft.RPCTimeout
	n.http = n.identity.Listen(n.http)
	n.watch(n.identity.Watch)
	return nil
}
