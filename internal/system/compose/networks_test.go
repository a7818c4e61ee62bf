package compose

import (
	"fmt"
	"strings"
	"testing"

	"whitewater/internal/system"
)

const networked = `
services:
  api: {image: x, expose: [80], networks: [back], hostname: same, scale: 2}
  db: {image: x, networks: {back: {ipv4_address: 172.20.0.9}}, hostname: same}
  inner: {image: x, network_mode: "service:side"}
  side: {image: x, network_mode: "container:tunnel"}
  vpn: {image: x, container_name: tunnel}
  web: {image: x}
networks:
  back: {ipam: {config: [{subnet: 172.20.0.0/24}]}}
`

func TestLoad_SharesStacksAndHostNames(t *testing.T) {
	s, err := load(t, networked, Options{})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for i, node := range system.NodeNames(s, s.Nodes) {
		got = append(got, node+"="+s.HostNames(s.StackOf(i))[0])
	}
	if want := "[api-1=same api-2=same db=same inner=vpn side=vpn vpn=vpn web=web]"; fmt.Sprint(got) != want {
		t.Errorf("host names: %v, want %s", got, want)
	}
	for _, mode := range []string{"container:elsewhere", "service:inner", "service:nobody"} {
		if _, err := load(t, strings.Replace(networked, "container:tunnel", mode, 1), Options{}); err == nil {
			t.Errorf("network_mode: %s is accepted", mode)
		}
	}
}

func TestLoad_KnowsWhichAddressesCanChange(t *testing.T) {
	for keys, want := range map[string]string{
		`client: {driver: redis, url: "redis://$${listen.p80}"}`: "[api web]",
		`roles: {api: {ready: {http: "http://$${listen.p80}"}}}`: "[api web]",
		`roles: {web: {env: {url: "$${api.addr.p80}"}}}`:         "[]",
		`roles: {api: {args: ["$${host}"]}}`:                     "[]",
	} {
		s, err := load(t, networked+"x-whitewater: {"+keys+"}", Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(s.Movable()); got != want {
			t.Errorf("with %s: %s, want %s", keys, got, want)
		}
	}
}
