package driver

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"

	"whitewater/internal/base/yamlfile"
)

// TLS says how the harness secures its connections to nodes. The files are in PEM format.
type TLS struct {
	CA   string `yaml:"ca"`   // file with the authorities that sign the nodes' certificates
	Cert string `yaml:"cert"` // file with the client's certificate, if nodes demand one
	Key  string `yaml:"key"`  // file with the private key of Cert
	// ServerName is a name that every node's certificate must have. Default: any will do, because the harness chooses the addresses.
	ServerName string `yaml:"server_name"`
}

// Config reads the files. It returns nil if t is nil.
func (t *TLS) Config() (*tls.Config, error) {
	if t == nil {
		return nil, nil
	}
	text, err := os.ReadFile(t.CA)
	if err != nil {
		return nil, fmt.Errorf("ca: %w: name a PEM file", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("ca: %s has no certificate in PEM format", t.CA)
	}
	config := &tls.Config{
		ServerName:         t.ServerName,
		InsecureSkipVerify: true, // the built-in check would demand the node's address; VerifyConnection takes its place
		VerifyConnection:   func(s tls.ConnectionState) error { return t.verify(roots, s.PeerCertificates) },
	}
	if t.Cert != "" {
		pair, err := tls.LoadX509KeyPair(t.Cert, t.Key)
		if err != nil {
			return nil, fmt.Errorf("cert and key: %w: name the PEM files of a certificate and of its key", err)
		}
		// With Config.Certificates, a client sends nothing to a server that names other authorities, and the error would hide the cause.
		config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &pair, nil }
	}
	return config, nil
}

func (t *TLS) verify(roots *x509.CertPool, chain []*x509.Certificate) error {
	if len(chain) == 0 {
		return errors.New("the node has sent no certificate")
	}
	options := x509.VerifyOptions{Roots: roots, Intermediates: x509.NewCertPool(), DNSName: t.ServerName}
	for _, certificate := range chain[1:] {
		options.Intermediates.AddCert(certificate)
	}
	if _, err := chain[0].Verify(options); err != nil {
		return fmt.Errorf("the node's certificate does not fit client.tls: %w", err)
	}
	return nil
}

// ValidateTLS reports mistakes in a file. t may be nil.
func ValidateTLS(t *TLS, v yamlfile.Value) {
	switch {
	case t == nil:
	case t.CA == "":
		v.At("ca").Wrong(`missing: name the file of the authority that signs the nodes' certificates, such as "${here}/ca.crt"`)
	case (t.Cert == "") != (t.Key == ""):
		v.Wrong("cert and key belong together: write both, or neither")
	default:
		if _, err := t.Config(); err != nil {
			v.Wrong("%v", err)
		}
	}
}
