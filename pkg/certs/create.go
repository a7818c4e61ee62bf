package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"
)

const (
	authorityName     = "ca"
	authorityLifetime = 365 * 24 * time.Hour
	clockDifference   = time.Hour // allowed clock skew between this machine and those that check the certificates
)

// Set says which certificates Create makes.
type Set struct {
	Dir      string
	Nodes    []string      // ids
	Hosts    []string      // names and IP addresses at which clients reach the nodes
	Lifetime time.Duration // how long the nodes' certificates are valid
}

// FilesOf returns the files of a node in dir, as Create names them.
func FilesOf(dir, id string) Files {
	return Files{Cert: filepath.Join(dir, id+".crt"), Key: filepath.Join(dir, id+".key"), CA: filepath.Join(dir, authorityName+".crt")}
}

// Create writes a key and a certificate for each node into Dir, and replaces those that are there. The certificate authority stored in
// Dir signs them. If Dir has no authority, Create makes one. Only the files' owner can read them.
func Create(s Set) error {
	if slices.Contains(s.Nodes, authorityName) {
		return fmt.Errorf("a node cannot be called %q here, because the authority's files have this name", authorityName)
	}
	if err := os.MkdirAll(s.Dir, 0o700); err != nil {
		return err
	}
	authority, err := openAuthority(s.Dir)
	if err != nil {
		return err
	}
	for _, id := range s.Nodes {
		template := &x509.Certificate{
			Subject:     pkix.Name{CommonName: id},
			NotAfter:    time.Now().Add(s.Lifetime),
			KeyUsage:    x509.KeyUsageDigitalSignature,
			ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
		}
		for _, host := range s.Hosts {
			if ip := net.ParseIP(host); ip != nil {
				template.IPAddresses = append(template.IPAddresses, ip)
			} else {
				template.DNSNames = append(template.DNSNames, host)
			}
		}
		if err := write(FilesOf(s.Dir, id), template, authority); err != nil {
			return fmt.Errorf("certificate of %s: %w", id, err)
		}
	}
	return nil
}

// openAuthority returns the certificate and the key of the authority in dir. It creates them if there is no authority yet.
func openAuthority(dir string) (*tls.Certificate, error) {
	files := FilesOf(dir, authorityName)
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if !errors.Is(err, fs.ErrNotExist) {
		if err != nil {
			err = fmt.Errorf("%s and %s: %w", files.Cert, files.Key, err)
		}
		return &pair, err
	}
	if _, err := os.Stat(files.Cert); err == nil {
		return nil, fmt.Errorf("%s exists, but its key %s does not: restore the key, or use another directory", files.Cert, files.Key)
	}
	suffix := make([]byte, 4) // so that messages can tell two authorities apart
	_, _ = rand.Read(suffix)  // never fails
	err = write(files, &x509.Certificate{
		Subject:  pkix.Name{CommonName: "whitewater " + hex.EncodeToString(suffix)},
		NotAfter: time.Now().Add(authorityLifetime),
		KeyUsage: x509.KeyUsageCertSign, IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true,
	}, nil)
	if err != nil {
		return nil, err
	}
	pair, err = tls.LoadX509KeyPair(files.Cert, files.Key)
	return &pair, err
}

// write creates a key and a certificate signed by authority. If authority is nil, the certificate is self-signed.
func write(files Files, template *x509.Certificate, authority *tls.Certificate) error {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}
	template.NotBefore = time.Now().Add(-clockDifference)
	if template.SerialNumber, err = rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 127)); err != nil {
		return err
	}
	parent, signer := template, any(key)
	if authority != nil {
		parent, signer = authority.Leaf, authority.PrivateKey
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, key.Public(), signer)
	if err != nil {
		return err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return err
	}
	return errors.Join(writePEM(files.Key, "PRIVATE KEY", private), writePEM(files.Cert, "CERTIFICATE", der))
}

// writePEM replaces a file atomically, so that a running node never reads a partly written one.
func writePEM(path, kind string, der []byte) error {
	next := path + ".new"
	if err := os.WriteFile(next, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600); err != nil {
		return err
	}
	return os.Rename(next, path)
}
