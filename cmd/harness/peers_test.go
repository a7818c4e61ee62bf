package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

const callerProgram = "caller"

const callerSystem = `
name: caller
nodes: 2
ports: [client, data, vote]
peer: [data, vote]
command: [` + callerProgram + `, "${listen.client}", "${listen.data}", "${listen.vote}"]
client: {driver: redis, url: "redis://${listen.client}"}
env: {PEERS: "${peers}"}
lists:
  peers: {of: others, each: "${addr.data} ${addr.vote}"}
`

// In callerRedirected, a node calls the others at the addresses on which they listen.
var callerRedirected = strings.ReplaceAll(callerSystem, "${addr.", "${listen.") + "redirect: true"

// caller is a node with two peer ports. It answers a client's GET /0 or GET /1 with what it reads from that port of the other node.
func caller() {
	for _, address := range os.Args[2:] {
		l, err := net.Listen("tcp", address)
		if err != nil {
			panic(err)
		}
		go func() {
			for {
				c, err := l.Accept()
				if err != nil {
					panic(err)
				}
				fmt.Fprint(c, address)
				c.Close()
			}
		}()
	}
	var peers [2]string
	if _, err := fmt.Sscan(os.Getenv("PEERS"), &peers[0], &peers[1]); err != nil {
		panic(err)
	}
	panic(http.ListenAndServe(os.Args[1], http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c, err := net.Dial("tcp", peers[r.URL.Path[1]-'0'])
		if err == nil {
			defer c.Close()
			_, err = io.Copy(w, c)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
		}
	})))
}

// A partition cuts every peer port.
func TestPartition_CutsAllPeerPorts(t *testing.T) {
	bin := binaryFolder(t)
	t.Run("addr", func(t *testing.T) { testPeerPorts(t, bin, callerSystem) })
	t.Run("redirect", func(t *testing.T) { testPeerPorts(t, bin, callerRedirected) })
}

func testPeerPorts(t *testing.T, bin, text string) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	s, err := system.Parse("caller.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(t.TempDir(), callerProgram)
	if err := os.Symlink(self, program); err != nil {
		t.Fatal(err)
	}
	s.Command[0] = program
	var network proxy.Control
	c, err := cluster.Start(t.Context(), cluster.Options{
		System: s, Dir: t.TempDir(), Bin: bin, Nodes: 2, ReadyTimeout: patience,
		Connect: func(url string) cluster.Proxy {
			network = proxy.Connect(url, "")
			return network
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		network.Close()
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}()
	reach := func(connected bool) {
		t.Helper()
		for _, e := range c.Endpoints() {
			for port := range s.Peer {
				response, err := http.Get(fmt.Sprintf("http://%s/%d", e.URL[len("redis://"):], port))
				if err != nil {
					t.Fatal(err)
				}
				text, err := io.ReadAll(response.Body)
				response.Body.Close()
				if got := err == nil && response.StatusCode == http.StatusOK && len(text) > 0; got != connected {
					t.Errorf("%s reaches %s of the other node: %v, want %v (%s)", e.ID, s.Peer[port], got, connected, text)
				}
			}
		}
	}
	reach(true)
	cut := chaos.Partition{Name: "cut", Groups: [][]string{{"n1"}, {"n2"}}, Mode: chaos.ModeRefuse}
	if _, err := network.Apply(t.Context(), cut); err != nil {
		t.Fatal(err)
	}
	reach(false)
	if _, err := network.Apply(t.Context(), chaos.Heal{Name: "cut"}); err != nil {
		t.Fatal(err)
	}
	reach(true)
}
