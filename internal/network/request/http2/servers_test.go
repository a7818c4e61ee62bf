package http2_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"testing"
	"time"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/network/request/parsertest"
)

func TestServers_BothVersionsGiveTheSameNames(t *testing.T) {
	for _, second := range []bool{false, true} {
		versions := &http.Protocols{}
		versions.SetHTTP1(!second)
		versions.SetUnencryptedHTTP2(second)
		server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			io.Copy(io.Discard, r.Body)
			if r.Method == http.MethodPut {
				w.WriteHeader(http.StatusConflict)
			}
			w.Write(make([]byte, 100_000))
		}))
		server.Config.Protocols = versions
		server.Start()
		defer server.Close()
		n := parsertest.NewNetwork()
		address := n.Relay(t, server.Listener.Addr().String())
		client := &http.Transport{Protocols: versions, ExpectContinueTimeout: time.Minute}
		for _, method := range []string{"HEAD", "PUT", "POST"} {
			stream := io.MultiReader(strings.NewReader(charge))
			r, _ := http.NewRequest(method, "http://"+address+"/v1/users/a%2Fb/lineItems/7f3", stream)
			r.Header = http.Header{"Expect": {"100-continue"}, "Content-Type": {"application/json"}, "Cookie": {strings.Repeat("~", 20_000)}}
			response, err := client.RoundTrip(r)
			if err != nil {
				t.Fatal(err)
			}
			io.Copy(io.Discard, response.Body)
		}
		const path = " /v1/users/{}/lineItems/{}"
		n.Want(t, "HEAD"+path+": ok 200", "PUT"+path+": error 409", "POST"+path+" mutation Charge: ok 200")
	}
}

func TestServers_GRPC(t *testing.T) {
	t.Parallel()
	drivertest.Needs(t, "etcdctl", "apt-get install etcd-client")
	server, _ := drivertest.StartServer(t, "ready to serve client requests", "etcd-server", "etcd", func(port string) []string {
		url := "http://127.0.0.1:" + port
		return []string{"--data-dir", t.TempDir(), "--listen-client-urls", url, "--advertise-client-urls", url, "--listen-peer-urls", "http://127.0.0.1:0"}
	})
	n := parsertest.NewNetwork()
	address := n.Relay(t, server)
	for _, words := range []string{"put k v", "get k --rev 99"} {
		exec.Command("etcdctl", strings.Fields("--command-timeout 1m --keepalive-time 1m --endpoints "+address+" "+words)...).Run()
	}
	n.Want(t, "etcdserverpb.KV/Put: ok 200", "etcdserverpb.KV/Range: error grpc 11")
}
