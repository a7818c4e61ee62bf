package system

import (
	"regexp"

	"whitewater/internal/base/yamlfile"
)

var sysctlName = regexp.MustCompile(`^net\.(core\.somaxconn|ipv4\.(ip_(local_port_range|nonlocal_bind)|` +
	`tcp_(keepalive_(time|intvl|probes)|retries[12]|(syn|synack|orphan)_retries|fin_timeout|tw_reuse|max_(syn_backlog|tw_buckets)|[rw]mem)))$`)

// IsSysctl reports whether a container can have a setting of the kernel. These exist in every network namespace, need no root, and do not
// change the way of any packet.
func IsSysctl(name string) bool { return sysctlName.MatchString(name) }

func validateSysctls(v yamlfile.Value, settings map[string]string) {
	for name := range settings {
		if !IsSysctl(name) {
			v.At(name).Wrong("only the timers, queues and ports of TCP can be set, such as net.ipv4.tcp_keepalive_time: remove it")
		}
	}
}
