// Package builtin makes the driver that a system file names. table.go lists the code of the drivers.
//
// It links the client library of every database, which makes a program slow to link. Import it only where clients are made. Package
// registry answers questions about a driver without its code.
package builtin
