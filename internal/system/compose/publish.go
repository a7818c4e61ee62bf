package compose

import (
	"fmt"
	"regexp"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/system"
)

var portRange = regexp.MustCompile(`^\d+(-\d+)?$`)

// setPublished notes the TCP and UDP ports that a service publishes. It drops the host's address, because they open only on loopback.
func setPublished(role *system.Role, s types.ServiceConfig) {
	seen := map[string]bool{}
	for _, p := range s.Ports {
		suffix, known := map[string]string{"": "", "tcp": "", "udp": "/udp"}[p.Protocol]
		text := fmt.Sprintf("%d%s", p.Target, suffix)
		if portRange.MatchString(p.Published) {
			text = p.Published + ":" + text
		}
		if known && !seen[text] {
			role.Publish, seen[text] = append(role.Publish, text), true
		}
	}
}
