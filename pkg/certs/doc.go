// Package certs encrypts the connections between the nodes of a cluster, and those from clients to nodes, with TLS.
//
//	identity, err := certs.Load(certs.Files{Cert: "n1.crt", Key: "n1.key", CA: "ca.crt"}, "n1", logger)
//	conn, err := identity.Dial(ctx, "n2", "10.0.0.2:7101") // to another node
//	conn, id, err := identity.Accept(ctx, conn)            // from another node
//	listener = identity.Listen(listener)                   // from clients
//
// The common name of a node's certificate is the node's id. Between nodes, both sides send their certificate. A node accepts a
// certificate that one of the authorities in Files.CA has signed, and compares the id in it with the node that it expects. It does
// not compare addresses, because members move, and a proxy may be in between. Only clients compare the host names.
//
// LoadServer is for a server without peers, such as the control API of chaosproxy.
//
// Watch reads the files again when they change. Open connections continue with the old certificates.
//
// Create makes certificates for trying out TLS.
package certs
