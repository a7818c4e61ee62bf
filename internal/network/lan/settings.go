package lan

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Configure changes settings of a node's network stack, such as net.core.somaxconn. They last until a Reboot.
func (l *LAN) Configure(node string, settings map[string]string) error {
	return enter(l.Namespace(node), func() error {
		for _, name := range slices.Sorted(maps.Keys(settings)) {
			if err := sysctl(strings.ReplaceAll(strings.TrimPrefix(name, "net."), ".", "/"), settings[name]); err != nil {
				return fmt.Errorf("set %s to %q: %w", name, settings[name], err)
			}
		}
		return nil
	})
}

// Hurry turns off the timers of a node's network stack that would hold up a program during a skip. A delayed acknowledgement, for
// example, keeps the second part of a request waiting. Call it again after Reboot and Readdress.
func (l *LAN) Hurry(node string) error { return enter(l.Namespace(node), hurry) }
