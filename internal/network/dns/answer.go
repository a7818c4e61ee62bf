package dns

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"golang.org/x/net/dns/dnsmessage"
)

// Record has the names of one machine in one network.
type Record struct {
	Machine string
	Address netip.Addr
	Names   []string // the first is the answer to a reverse look-up
}

const (
	timeToLive    = 600 // seconds, as in Docker's answers
	plainDatagram = 512 // bytes that a client without EDNS accepts
	maxQuery      = 4096
)

// lookUp returns the answers to a question, and whether its name exists. A machine in several networks gives one address.
func lookUp(q dnsmessage.Question, records []Record) (answers []dnsmessage.Resource, exists bool) {
	name := strings.TrimSuffix(q.Name.String(), ".")
	isAsked := func(other string) bool { return strings.EqualFold(strings.TrimSuffix(other, "."), name) }
	header := dnsmessage.ResourceHeader{Name: q.Name, Class: dnsmessage.ClassINET, TTL: timeToLive}
	found := map[string]bool{}
	for _, r := range records {
		switch ip := r.Address.As4(); {
		case found[r.Machine]:
		case slices.ContainsFunc(r.Names, isAsked):
			if found[r.Machine] = true; q.Type == dnsmessage.TypeA {
				answers = append(answers, dnsmessage.Resource{Header: header, Body: &dnsmessage.AResource{A: ip}})
			}
		case q.Type == dnsmessage.TypePTR && isAsked(fmt.Sprintf("%d.%d.%d.%d.in-addr.arpa", ip[3], ip[2], ip[1], ip[0])):
			if target, err := dnsmessage.NewName(r.Names[0] + "."); err == nil {
				return []dnsmessage.Resource{{Header: header, Body: &dnsmessage.PTRResource{PTR: target}}}, true
			}
		}
	}
	return answers, len(found) > 0
}

// datagramSize returns the size of the largest datagram that the sender of a query accepts.
func datagramSize(query dnsmessage.Message) int {
	for _, r := range query.Additionals {
		if r.Header.Type == dnsmessage.TypeOPT {
			return max(plainDatagram, int(r.Header.Class))
		}
	}
	return plainDatagram
}

// pack leaves out the answers that do not fit into a size. The reply says so, and the client can ask again over TCP.
func pack(reply dnsmessage.Message, size int) []byte {
	for {
		switch packed, err := reply.Pack(); {
		case len(reply.Answers) == 0 || err == nil && len(packed) <= size:
			return packed
		case err != nil: // a container's name need not be valid in DNS
			reply.Answers, reply.RCode = nil, dnsmessage.RCodeServerFailure
		default:
			reply.Answers, reply.Truncated = reply.Answers[:len(reply.Answers)-1], true
		}
	}
}
