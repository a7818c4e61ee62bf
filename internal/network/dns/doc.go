// Package dns is the name server of containers. It answers over UDP and TCP as Docker's does, but never asks another server.
//
// The caller says which names exist at each moment. A [Fault] makes the look-ups of some machines slow, or makes them fail.
package dns
