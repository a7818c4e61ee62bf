package system

import (
	"cmp"
	"regexp"
	"strconv"

	"whitewater/internal/base/yamlfile"
)

// PublishedPort is a port of a node that its users expect on localhost.
type PublishedPort struct {
	Node        string
	Protocol    string // tcp or udp
	Target      int    // the node's port
	First, Last int    // it gets the first free port of this range; 0: any free port
}

var publishedPort = regexp.MustCompile(`^(?:(\d{1,5})(?:-(\d{1,5}))?:)?(\d{1,5})(?:/(tcp|udp))?$`)

// parsePublished reads an entry of Role.Publish.
func parsePublished(text string) (p PublishedPort, ok bool) {
	parts := publishedPort.FindStringSubmatch(text)
	if parts == nil {
		return p, false
	}
	number := func(digits string) int {
		n, _ := strconv.Atoi(digits) // 0 without digits
		return n
	}
	p = PublishedPort{Protocol: cmp.Or(parts[4], "tcp"), Target: number(parts[3]), First: number(parts[1]), Last: number(cmp.Or(parts[2], parts[1]))}
	return p, p.Target > 0 && p.First <= p.Last && max(p.Target, p.Last) < 1<<16
}

// Published returns the published ports of a service's nodes. Replicas for which a range is too short get any free port.
func (r Role) Published() (all []PublishedPort) {
	for i, node := range r.NodeNames() {
		for _, text := range r.Publish {
			p, _ := parsePublished(text) // it has been validated
			if p.Node = node; i > p.Last-p.First {
				p.First, p.Last = 0, 0
			}
			all = append(all, p)
		}
	}
	return all
}

func (r Role) validatePublished(v yamlfile.Value) {
	for _, text := range r.Publish {
		if _, ok := parsePublished(text); !ok {
			v.At("publish").Wrong("%q: write the port on localhost and that of the service, as in 8080:80 or 5353:53/udp", text)
		}
	}
}
