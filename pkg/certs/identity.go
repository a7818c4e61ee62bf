package certs

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"sync/atomic"
	"time"
)

// maxFileBytes limits the size of each file.
const maxFileBytes = 1 << 20

// Files are the paths of PEM files.
type Files struct {
	Cert string // the node's certificate, followed by intermediate ones if there are any
	Key  string // the private key of that certificate
	CA   string // the certificates of the authorities that sign the nodes' certificates
}

// Identity is a node's certificate, and the authorities that it trusts. Its methods may be called concurrently.
type Identity struct {
	// ClientAddress is the HOST:PORT where the node serves clients. The node sends this address to clients that use plain HTTP.
	// Set it before you call Accept or Listen.
	ClientAddress string
	// HandshakeTimeout gives the handshake of Accept more than the usual 5 s. Set it before you call Accept.
	HandshakeTimeout time.Duration

	files      Files
	id         string
	serverOnly bool // it has no id and no authorities: see LoadServer
	log        *slog.Logger
	current    atomic.Pointer[credentials]
	refusals   refusals
}

// credentials are what the files contain.
type credentials struct {
	contents
	certificate tls.Certificate
	authorities *x509.CertPool
}

// Load reads the files of the node with the given id. It fails if other nodes would reject the certificate now.
func Load(files Files, id string, log *slog.Logger) (*Identity, error) {
	i := &Identity{files: files, id: id, log: log}
	return i, i.load()
}

// LoadServer reads the certificate and the key of a server that has clients but no peers. The certificate can have any name and any
// authority, but it must be valid now. Use the result with ForClients and Watch.
func LoadServer(cert, key string, log *slog.Logger) (*Identity, error) {
	i := &Identity{files: Files{Cert: cert, Key: key}, serverOnly: true, log: log}
	return i, i.load()
}

func (i *Identity) load() error {
	found, err := i.read()
	if err != nil {
		return err
	}
	return i.use(found)
}

// contents are the texts of the files.
type contents struct{ cert, key, ca string }

func (i *Identity) read() (c contents, err error) {
	if c.cert, err = readFile(i.files.Cert); err == nil {
		c.key, err = readFile(i.files.Key)
	}
	if err == nil && !i.serverOnly {
		c.ca, err = readFile(i.files.CA)
	}
	if err != nil {
		return contents{}, err
	}
	return c, nil
}

func readFile(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { _ = f.Close() }() // it was only read
	text, err := io.ReadAll(io.LimitReader(f, maxFileBytes+1))
	if err == nil && len(text) > maxFileBytes {
		err = fmt.Errorf("%s has more than %d bytes: it is not a PEM file with certificates or a key", path, maxFileBytes)
	}
	return string(text), err
}

// use installs the files' contents for new connections. If they are not valid, it returns an error and keeps the old credentials.
func (i *Identity) use(found contents) error {
	c := &credentials{contents: found, authorities: x509.NewCertPool()}
	var err error
	if c.certificate, err = tls.X509KeyPair([]byte(c.cert), []byte(c.key)); err != nil {
		return fmt.Errorf("%s and %s: %w", i.files.Cert, i.files.Key, err)
	}
	check := i.checkNode
	if i.serverOnly {
		check = i.checkServer
	}
	if err := check(c); err != nil {
		return err
	}
	i.current.Store(c)
	return nil
}

// checkServer checks the dates and the usage of the certificate. It does not check the issuer, because only the clients know which
// authorities they trust.
func (i *Identity) checkServer(c *credentials) error {
	leaf, itself := c.certificate.Leaf, x509.NewCertPool()
	itself.AddCert(leaf)
	if _, err := leaf.Verify(x509.VerifyOptions{Roots: itself}); err != nil {
		return fmt.Errorf("%s: %w", i.files.Cert, i.explain(leaf, err))
	}
	return nil
}

// checkNode fills c.authorities, and checks the certificate as other nodes will.
func (i *Identity) checkNode(c *credentials) error {
	if !c.authorities.AppendCertsFromPEM([]byte(c.ca)) {
		return fmt.Errorf("%s has no certificate: it must have those of the authorities, in PEM", i.files.CA)
	}
	leaf := c.certificate.Leaf
	if leaf.Subject.CommonName != i.id {
		return fmt.Errorf("%s has the common name %q, and this node is %q: use the certificate of %[3]s", i.files.Cert, leaf.Subject.CommonName, i.id)
	}
	var chain []*x509.Certificate
	for _, der := range c.certificate.Certificate {
		parsed, err := x509.ParseCertificate(der)
		if err != nil {
			return fmt.Errorf("%s: %w", i.files.Cert, err)
		}
		chain = append(chain, parsed)
	}
	// A node is a server and a client of the others.
	for _, usage := range []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth} {
		if err := i.verify(c, chain, usage); err != nil {
			return fmt.Errorf("%s: %w", i.files.Cert, err)
		}
	}
	return nil
}

// Expires returns when the certificate expires.
func (i *Identity) Expires() time.Time { return i.current.Load().certificate.Leaf.NotAfter }

// verify checks a chain against the authorities. chain[0] is the leaf certificate.
func (i *Identity) verify(c *credentials, chain []*x509.Certificate, usage x509.ExtKeyUsage) error {
	intermediates := x509.NewCertPool()
	for _, parent := range chain[1:] {
		intermediates.AddCert(parent)
	}
	_, err := chain[0].Verify(x509.VerifyOptions{Roots: c.authorities, Intermediates: intermediates, KeyUsages: []x509.ExtKeyUsage{usage}})
	return i.explain(chain[0], err)
}

// explain says what is wrong with a certificate that x509 has rejected, and what to do.
func (i *Identity) explain(cert *x509.Certificate, err error) error {
	const form = "2006-01-02 15:04 MST"
	_, unknown := errors.AsType[x509.UnknownAuthorityError](err)
	invalid, _ := errors.AsType[x509.CertificateInvalidError](err)
	now := time.Now()
	switch {
	case err == nil:
		return nil
	case unknown:
		return fmt.Errorf("the certificate of %q was signed by %q, which is not in %s: use certificates of one authority, or add this one to the file",
			cert.Subject.CommonName, cert.Issuer.CommonName, i.files.CA)
	case invalid.Reason == x509.Expired && invalid.Cert != nil && now.Before(invalid.Cert.NotBefore):
		return fmt.Errorf("the certificate of %q is not valid before %s, and this machine's clock says %s: correct the clock",
			invalid.Cert.Subject.CommonName, invalid.Cert.NotBefore.UTC().Format(form), now.UTC().Format(form))
	case invalid.Reason == x509.Expired && invalid.Cert != nil:
		return fmt.Errorf("the certificate of %q expired on %s: replace it", invalid.Cert.Subject.CommonName, invalid.Cert.NotAfter.UTC().Format(form))
	}
	return fmt.Errorf("the certificate of %q: %w", cert.Subject.CommonName, err)
}
