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
