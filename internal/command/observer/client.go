package observer

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/network/web"
	"whitewater/pkg/bearer"
	"whitewater/pkg/certs"
	"whitewater/pkg/kv/overview"
)

// patience is how long a request, or the commit of an entry, may take on a busy host.
const patience = 5 * time.Second

// client sends requests to nodes. It follows no redirect, so the token goes only to the addresses that the user gave.
type client struct {
	http  *http.Client
	token bearer.Token
	trust *tls.Config
}

func newClient(o Options) (*client, error) {
	c := &client{}
	if o.TokenFile != "" {
		tokens, err := bearer.ReadAll(o.TokenFile)
		if err != nil {
			return nil, shell.Usage("--token-file: %w", err)
		}
		c.token = tokens[0]
	}
	if o.CAFile != "" {
		trust, err := certs.Trust(o.CAFile)
		if err != nil {
			return nil, shell.Usage("--tls-ca: %w", err)
		}
		c.trust = trust
	}
	c.http = web.NewClient(c.trust)
	return c, nil
}

func (c *client) send(ctx context.Context, method, url, body string) (web.Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	request := web.Request{Method: method, Body: body}
	if c.token != "" {
		request.Header = map[string]string{"Authorization": "Bearer " + string(c.token)}
	}
	answer, _, err := web.Exchange(ctx, c.http, url, request)
	return answer, err
}

// view asks a node for the state of its cluster. The error is a [shell.UsageError] if waiting cannot help.
func (c *client) view(ctx context.Context, base string) (overview.Cluster, error) {
	var s overview.Cluster
	answer, err := c.send(ctx, http.MethodGet, base+"/v1/nodes", "")
	untrusted, _ := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case untrusted != nil:
		return s, shell.Usage("%s: %v: give the file of the nodes' authorities with --tls-ca, and an address that the certificate names", base, untrusted.Err)
	case errors.Is(err, http.ErrSchemeMismatch):
		return s, shell.Usage("%s does not use TLS: leave out --tls-ca and https://", base)
	case err != nil:
		return s, err
	case answer.Status == http.StatusUnauthorized:
		return s, shell.Usage("%s: the token is missing or wrong: give its file with --token-file", base)
	case answer.Status == http.StatusBadRequest && bytes.Contains(answer.Body, []byte("HTTPS")):
		return s, shell.Usage("%s uses TLS: give the file of its authorities with --tls-ca", base)
	case answer.Status == http.StatusForbidden:
		return s, shell.Usage("%s refuses the request: give the IP address of a node that has no token", base)
	case answer.Status >= http.StatusInternalServerError:
		return s, fmt.Errorf("status %d", answer.Status)
	}
	if json.Unmarshal(answer.Body, &s) != nil || s.Node(s.Asked) == nil || s.Node(s.Asked).State == nil {
		return s, shell.Usage("%s did not return the status of a raftnode: give the address of its --http-listen", base)
	}
	return s, nil
}
