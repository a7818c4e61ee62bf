package network

import (
	"net/netip"
	"slices"
)

// Attachment connects a machine to a named network. Two machines reach each other if they share one, or if one has no attachments.
type Attachment struct {
	Network string
	Address netip.Prefix // the zero value: the machine's usual address
}

// UsualSubnet returns the subnet of the harness, and of the machines without a fixed address.
func UsualSubnet() netip.Prefix { return netip.MustParsePrefix("10.77.0.0/24") }

// Reaches reports whether a machine with some attachments can call another one at this attachment.
func Reaches(from []Attachment, to Attachment) bool {
	return len(from) == 0 || to.Network == "" || slices.ContainsFunc(from, func(a Attachment) bool { return a.Network == to.Network })
}
