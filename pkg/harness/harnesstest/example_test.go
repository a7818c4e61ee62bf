package harnesstest_test

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"

	"whitewater/pkg/harness/harnesstest"
	"whitewater/pkg/harness/load"
)

func TestMain(m *testing.M) {
	harnesstest.Main()
	m.Run()
}

// client is a driver: it puts and gets keys.
type client struct{ http http.Client }

func (client) Kinds() []load.Kind { return []load.Kind{load.Put, load.Get} }
func (client) Connect() load.Conn { return &client{http.Client{Transport: &http.Transport{}}} }
func (c *client) Close()          { c.http.CloseIdleConnections() }

func (c *client) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	method := map[load.Kind]string{load.Put: "PUT", load.Get: "GET"}[op.Kind]
	request, _ := http.NewRequestWithContext(ctx, method, node.URL+"/"+op.Key, strings.NewReader(op.Input))
	response, err := c.http.Do(request)
	if err != nil {
		return load.Reply{Outcome: load.Unknown, Err: err.Error()}
	}
	defer response.Body.Close()
	value, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode >= 500 {
		return load.Reply{Outcome: load.Unknown, Err: response.Status}
	}
	op.Output, op.Found = string(value), op.Kind == load.Get && response.StatusCode == http.StatusOK
	return load.Reply{Outcome: load.OK}
}

func Example() {
	_ = func(t *testing.T) { // func TestPowerLoss(t *testing.T)
		harnesstest.Run(t, harnesstest.Options{
			System: "testdata/store.yaml", Workload: "kv", Scenario: "power-loss",
			Driver: client{}, Bin: harnesstest.Build(t, "./testdata/store"),
		})
	}
}
