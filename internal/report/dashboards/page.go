package dashboards

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/observe"
)

const (
	// answerTime is how long a scrape waits for the processes. Prometheus gives the whole page a second.
	answerTime   = 400 * time.Millisecond
	fetchTime    = 5 * time.Second
	maxPageBytes = 16 << 20

	// nodeUp stands in for Prometheus's own series "up". That one would raise an alert for each cluster whose scenario is over.
	nodeUp = "harness_node_up"

	// These two count since the cluster's first leader. Scrapes of the nodes miss a leader that ends within a second.
	electionsTotal     = "harness_elections_total"
	leaderChangesTotal = "harness_leader_changes_total"
)

// Cluster is the cluster of one run of a scenario.
type Cluster struct {
	Name  string
	Proxy *observe.Target         // nil: it has none
	Nodes func() []observe.Target // those that have been started; one that is down or frozen has no URL
	// Churn returns the elections so far, or nil if they are not known. It may be nil.
	Churn func() *churn.Churn

	mu        sync.Mutex          // guards the fields below
	processes map[string]*process // the proxy has the name ""
	run       string              // tells the counts of this run from those of an earlier one
}

// process is a node or the proxy.
type process struct {
	labels     string
	isRunning  bool
	isFetching bool
	samples    []sample // of its last page
	used       usedSeries
}

// gather fetches the pages of all processes at the same time. On a busy host, a process may answer too late. Then its last page stands
// in, because a gap would show a cluster without a leader.
func gather(client *http.Client, clusters []*Cluster) (page []byte) {
	var fetches sync.WaitGroup
	for _, c := range clusters {
		if c.Proxy != nil {
			c.refresh(&fetches, client, *c.Proxy, proxyMetrics(), labelsOf("chaosproxy", c.Name, c.Name))
		}
		for _, node := range c.Nodes() {
			// The instance has no port, so that the next run of the scenario continues the same series.
			labels := labelsOf("raft", c.Name, c.Name+"/"+node.Node) + ",node=" + quote(node.Node)
			page = appendUp(page, labels, node.URL != "")
			c.refresh(&fetches, client, node, nodeMetrics(), labels)
		}
	}
	fetched := make(chan struct{})
	go func() {
		fetches.Wait()
		close(fetched)
	}()
	await(context.Background(), fetched, answerTime)
	for _, c := range clusters {
		page = c.appendPage(page)
	}
	return page
}

// refresh begins to fetch the page of a process, unless that is under way. It forgets the page of one that is not running.
func (c *Cluster) refresh(fetches *sync.WaitGroup, client *http.Client, target observe.Target, metrics []string, labels string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.processes == nil {
		c.processes = map[string]*process{}
		c.run = rand.Text()
	}
	p := c.processes[target.Node]
	if p == nil {
		p = &process{labels: labels, used: usedSeries{}}
		c.processes[target.Node] = p
	}
	p.isRunning = target.URL != ""
	if !p.isRunning {
		p.samples = nil
		return
	}
	if p.isFetching {
		return
	}
	p.isFetching = true
	fetches.Go(func() {
		samples := fetch(client, target, metrics)
		c.mu.Lock()
		defer c.mu.Unlock()
		p.isFetching = false
		if p.isRunning {
			p.samples = samples
		}
	})
}

func (c *Cluster) appendPage(page []byte) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.processes {
		page = p.used.appendPage(page, p.samples, p.labels)
	}
	if c.Churn == nil {
		return page
	}
	counts := c.Churn()
	if counts == nil {
		return page
	}
	labels := labelsOf("harness", c.Name, c.Name+"/"+c.run)
	page = appendSample(page, electionsTotal, labels, float64(counts.Elections()))
	return appendSample(page, leaderChangesTotal, labels, float64(counts.LeaderChanges))
}

// labelsOf returns the labels of a process. The alerts leave out the series that have harness_scenario, because its faults are intended.
func labelsOf(job, cluster, instance string) string {
	return `harness_scenario="true",job=` + quote(job) + ",cluster=" + quote(cluster) + ",instance=" + quote(instance)
}

func quote(value string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(strings.ToValidUTF8(value, "?")) + `"`
}

func appendUp(page []byte, labels string, isRunning bool) []byte {
	if isRunning {
		return appendSample(page, nodeUp, labels, 1)
	}
	return appendSample(page, nodeUp, labels, 0)
}

// fetch returns the samples of a process, or nil after any error. The dashboards then show a gap, as for a node that Prometheus cannot
// reach.
func fetch(client *http.Client, target observe.Target, metrics []string) []sample {
	ctx, cancel := context.WithTimeout(context.Background(), fetchTime)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, target.URL+"?"+url.Values{"name[]": metrics}.Encode(), nil)
	if err != nil {
		return nil
	}
	target.Token.Authorize(request)
	response, err := client.Do(request)
	if err != nil {
		return nil
	}
	defer response.Body.Close()
	samples, err := readSamples(http.MaxBytesReader(nil, response.Body, maxPageBytes))
	if err != nil || response.StatusCode != http.StatusOK {
		return nil
	}
	return samples
}
