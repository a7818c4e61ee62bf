package chaos_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/record"
)

// TestDeprecated_Methods makes changes through the old methods of the client, and reads them through those of the server.
func TestDeprecated_Methods(t *testing.T) {
	s := chaos.NewServer(chaos.Options{Handlers: map[string]http.Handler{record.Path: record.New(record.Options{})}})
	defer s.Close()
	api := httptest.NewServer(s.Handler())
	defer api.Close()
	c, ctx := chaos.NewClient(api.URL), t.Context()
	defer c.Close()
	succeeds := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	succeeds(c.Create(ctx, chaos.Proxy{Name: "a", Upstream: "127.0.0.1:0", Enabled: true, Protocol: chaos.ProtocolMsgpackRPC}))
	succeeds(c.AddToxic(ctx, "a", chaos.Toxic{Name: "slow", Type: chaos.ToxicLatency, Attributes: json.RawMessage(`{"latency": 5}`)}))
	succeeds(c.UpdateToxic(ctx, "a", "slow", chaos.ToxicUpdate{Toxicity: new(float32(0.5))}))
	succeeds(c.Toxic(ctx, "a", "slow"))
	if got, err := s.GetToxic("a", "slow"); err != nil || *got.Toxicity != 0.5 {
		t.Errorf("toxic: %+v, %v", got, err)
	}

	added, links, err := s.AddFaults(chaos.AllLinks(), chaos.Fault{Type: chaos.FaultDrop}, chaos.Fault{Type: chaos.FaultHold})
	if err != nil || len(added) != 2 || !slices.Equal(links, []string{"a"}) {
		t.Fatalf("AddFaults: %+v, %v, %v", added, links, err)
	}
	succeeds(c.LinkFault(ctx, "a", added[0].Name))
	succeeds(nil, c.RemoveLinkFault(ctx, "a", added[0].Name))
	if _, err := c.LinkFault(ctx, "a", added[0].Name); !errors.Is(err, chaos.ErrFaultNotFound) {
		t.Errorf("a removed fault: %v", err)
	}

	succeeds(nil, c.SetEnabled(ctx, "a", false))
	if all := s.List(); len(all) != 1 || all["a"].Enabled {
		t.Errorf("after SetEnabled: %+v", all)
	}
	succeeds(nil, s.Delete("a"))
	if _, err := c.Toxics(ctx, "a"); !errors.Is(err, chaos.ErrProxyNotFound) {
		t.Errorf("a deleted link: %v", err)
	}
	if _, err := c.ReplayReport(ctx); !errors.Is(err, chaos.ErrNoReplay) {
		t.Errorf("ReplayReport without a replay: %v", err)
	}
}
