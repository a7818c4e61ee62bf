package system

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

const onMachines = "name: s\nmachines: true\ncommand: [s]\nclient: {driver: redis, url: x}\n"

func TestPorts_WithUsualNumbers(t *testing.T) {
	for _, ports := range []string{`ports: {peer: 10001, client: "80", admin: 10002}`, "ports: [peer, client, admin]\nport_numbers: {peer: 10001, client: 80}"} {
		s, err := Parse("f", []byte(onMachines+ports))
		if err != nil {
			t.Fatal(err)
		}
		text, err := s.Marshal()
		if err == nil {
			s, err = Unmarshal(text)
		}
		if err != nil {
			t.Fatal(err)
		}
		want := map[string]int{"peer": 10001, "client": 80, "admin": 10002}
		if !slices.Equal(s.Ports, []string{"peer", "client", "admin"}) || !maps.Equal(s.MachinePorts(), want) {
			t.Errorf("%s: ports %v with numbers %v", ports, s.Ports, s.MachinePorts())
		}
	}
}

func TestMachines_Mistakes(t *testing.T) {
	for text, want := range map[string]string{
		"ports: {a: 70000}":                          "f:5:9: port_numbers a: 70000: must be from 1 to 65535",
		"ports: {a: 1, b: 1}":                        "1 is also the number of a",
		"ports: {a: x}":                              "found x where a whole number is needed",
		"ports: [a]\nport_numbers: {b: 1}":           `unknown port "b"`,
		"ports: [a]\npeer: a\nprotocol: msgpack-rpc": "remove machines, or protocol",
	} {
		if _, err := Parse("f", []byte(onMachines+text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}
