package container

import (
	"fmt"
	"os"
	"strings"
)

// SetNames writes /etc/hosts, which begins with the node's extra_hosts, and /etc/resolv.conf. With "" for hosts, it takes that of the site.
func (h *Host) SetNames(hosts, resolver string) (err error) {
	text := []byte(hosts)
	if hosts == "" {
		if text, err = os.ReadFile("/etc/hosts"); err != nil {
			return err
		}
	}
	var extra []byte
	for _, entry := range h.System.ExtraHosts {
		name, address, _ := strings.Cut(entry, "=")
		extra = fmt.Appendln(extra, address, name)
	}
	v := view{h.root}
	if err := v.replace("/etc/hosts", append(extra, text...)); err != nil {
		return err
	}
	return v.replace("/etc/resolv.conf", []byte(resolver))
}
