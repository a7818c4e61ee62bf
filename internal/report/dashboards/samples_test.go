package dashboards

import (
	"strings"
	"testing"
)

func TestPage_HasOnlyWhatTheDashboardsRead(t *testing.T) {
	const page = `# TYPE raft_term gauge
raft_term 0
go_goroutines 20
chaosproxy_faults_active{fault="drop",link="a=\"b\",c"} 1
chaosproxy_faults_active{fault="delay",link="a"} 0
rpc_client_requests_total{code="ok",method="Vote",peer="n2"} 2
rpc_client_requests_total{code="timeout",method="Vote",peer="n2"} 0
rpc_client_requests_total{code="ok",method="Append",peer="n2"} 3
raft_timer_lateness_seconds_bucket{timer="a",le="1"} 0
raft_timer_lateness_seconds_bucket{timer="a",le="2"} 0
raft_timer_lateness_seconds_bucket{timer="a",le="3"} 4
raft_timer_lateness_seconds_bucket{timer="a",le="+Inf"} 4
raft_timer_lateness_seconds_bucket{timer="b",le="+Inf"} 0
raft_timer_lateness_seconds_count{timer="a"} 4
`
	const later = `raft_term{x="y"} 0
chaosproxy_faults_active{x="y",fault="drop",link="a=\"b\",c"} 1
rpc_client_requests_total{x="y",code="ok",peer="n2"} 5
raft_timer_lateness_seconds_bucket{x="y",timer="a",le="2"} 0
raft_timer_lateness_seconds_bucket{x="y",timer="a",le="+Inf"} 4
`
	first := strings.NewReplacer("} 5", "} 0", "} 4", "} 0").Replace(later)
	samples, err := readSamples(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	used := usedSeries{}
	for i, want := range []string{first, later} {
		if got := string(used.appendPage(nil, samples, `x="y"`)); got != want {
			t.Errorf("scrape %d has:\n%swant:\n%s", i+1, got, want)
		}
	}
}
