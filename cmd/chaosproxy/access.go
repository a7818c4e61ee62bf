package main

import (
	"fmt"
	"net"

	"github.com/spf13/pflag"

	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos/ctl"
)

// access says who can use the control API.
type access struct {
	tokenFile string
	token     bearer.Token
	insecure  bool
}

func (a *access) addFlags(flags *pflag.FlagSet, check func(name, rule string, valid func() bool)) {
	flags.StringVar(&a.tokenFile, ctl.TokenFlag, "", "file with a token: requests to the control API need the header Authorization: Bearer TOKEN")
	flags.BoolVar(&a.insecure, "insecure", false, "allow a control API without a token that other machines can reach")
	check("insecure", "true or false", nil)
}

// read reads the token.
func (a *access) read() error {
	var err error
	if a.token, err = bearer.ReadFile(a.tokenFile); err != nil {
		return fmt.Errorf("--%s: %w", ctl.TokenFlag, err)
	}
	return nil
}

// listen opens the port of the control API. Whoever can use that API can connect to everything that this machine can reach.
func (a *access) listen(address string) (*net.TCPListener, error) {
	resolved, err := net.ResolveTCPAddr("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("control API: listen %s: %w (give another address with --listen)", address, err)
	}
	if !resolved.IP.IsLoopback() && a.token == "" && !a.insecure {
		return nil, fmt.Errorf("control API: other machines can reach %s, and there is no token: give --token-file FILE, or, in a network that you trust, --insecure or %sINSECURE=true", address, envPrefix)
	}
	api, err := net.ListenTCP("tcp", resolved)
	if err != nil {
		return nil, fmt.Errorf("control API: %w (give another address with --listen)", err)
	}
	return api, nil
}

// linkHost returns the host for links whose listen address has no host; "" means loopback. If other machines can reach the control API,
// as in a container, these links use the API's host.
func linkHost(api net.Addr) string {
	ip := api.(*net.TCPAddr).AddrPort().Addr().Unmap()
	if ip.IsLoopback() {
		return ""
	}
	return ip.String()
}
