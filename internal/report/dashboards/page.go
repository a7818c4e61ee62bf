package dashboards

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"whitewater/internal/evidence/observe"
)

const (
	// answerTime is how long a scrape waits for the processes. Prometheus gives the whole page a second.
	answerTime   = 400 * time.Millisecond
	fetchTime    = 5 * time.Second
	maxPageBytes = 16 << 20

	// nodeUp stands in for Prometheus's own series "up". That one would raise an alert for each cluster whose scenario is over.
	nodeUp = "harness_node_up"
)

// Cluster is the cluster of one scenario.
type Cluster struct {
	Name  string
	Proxy *observe.Target         // nil: it has none
	Nodes func() []observe.Target // those that have been started; one that is down or frozen has no URL

	mu       sync.Mutex        // guards the fields below
	pages    map[string][]byte // the last one of each process, with its labels; the proxy has the name ""
	fetching map[string]bool
}

// ProxyMetrics returns those that the dashboards and the alerts use. The proxy has many more for each link.
func ProxyMetrics() []string {
	return []string{
		"chaosproxy_faults_active", "chaosproxy_frames_affected_total", "chaosproxy_frames_total", "chaosproxy_injected_delay_seconds",
		"chaosproxy_witness_heartbeats_total", "chaosproxy_witness_violations_total",
	}
}

// gather fetches the pages of all processes at the same time. On a busy host, a process may answer too late. Then its last page stands
// in, because a gap would show a cluster without a leader.
func gather(client *http.Client, clusters []*Cluster) (pages [][]byte) {
	var fetches sync.WaitGroup
	for _, c := range clusters {
		if c.Proxy != nil {
			proxy := *c.Proxy
			proxy.URL += "?" + url.Values{"name[]": ProxyMetrics()}.Encode()
			c.refresh(&fetches, client, proxy, labelsOf("chaosproxy", c.Name, c.Name))
		}
		for _, node := range c.Nodes() {
			// The instance has no port, so that the next run of the scenario continues the same series.
			labels := labelsOf("raft", c.Name, c.Name+"/"+node.Node) + ",node=" + quote(node.Node)
			pages = append(pages, upPage(labels, node.URL != ""))
			c.refresh(&fetches, client, node, labels)
		}
	}
	fetched := make(chan struct{})
	go func() {
		fetches.Wait()
		close(fetched)
	}()
	await(context.Background(), fetched, answerTime)
	for _, c := range clusters {
		c.mu.Lock()
		for _, page := range c.pages {
			pages = append(pages, page)
		}
		c.mu.Unlock()
	}
	return pages
}

// refresh begins to fetch the page of a process, unless that is under way. It forgets the page of one that is not running.
func (c *Cluster) refresh(fetches *sync.WaitGroup, client *http.Client, target observe.Target, labels string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.pages == nil {
		c.pages = map[string][]byte{}
		c.fetching = map[string]bool{}
	}
	if target.URL == "" {
		delete(c.pages, target.Node)
		return
	}
	if c.fetching[target.Node] {
		return
	}
	c.fetching[target.Node] = true
	fetches.Go(func() {
		page := fetch(client, target, labels)
		c.mu.Lock()
		defer c.mu.Unlock()
		c.pages[target.Node] = page
		c.fetching[target.Node] = false
	})
}

func labelsOf(job, cluster, instance string) string {
	return "job=" + quote(job) + ",cluster=" + quote(cluster) + ",instance=" + quote(instance)
}

func quote(value string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(strings.ToValidUTF8(value, "?")) + `"`
}

func upPage(labels string, isRunning bool) []byte {
	value := 0
	if isRunning {
		value = 1
	}
	return fmt.Appendf(nil, "%s{%s} %d\n", nodeUp, labels, value)
}

// fetch returns a page with further labels, or nil after any error. The dashboards then show a gap, as for a node that Prometheus cannot
// reach.
func fetch(client *http.Client, target observe.Target, labels string) []byte {
	ctx, cancel := context.WithTimeout(context.Background(), fetchTime)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, target.URL, nil)
	if err != nil {
		return nil
	}
	target.Token.Authorize(request)
	response, err := client.Do(request)
	if err != nil {
		return nil
	}
	defer response.Body.Close()
	var page []byte
	lines := bufio.NewScanner(http.MaxBytesReader(nil, response.Body, maxPageBytes))
	for lines.Scan() {
		page = appendSample(page, lines.Bytes(), labels)
	}
	if lines.Err() != nil || response.StatusCode != http.StatusOK {
		return nil
	}
	return page
}

// appendSample adds a line with further labels, unless it is a comment. It works on the text, because parsing the pages of six clusters
// each second would take a whole processor. No metric of raftnode or of the proxy has one of these labels.
func appendSample(page, line []byte, labels string) []byte {
	end := bytes.IndexAny(line, "{ ")
	if end <= 0 || line[0] == '#' {
		return page
	}
	page = append(append(append(page, line[:end]...), '{'), labels...)
	if line[end] == '{' {
		page = append(append(page, ','), line[end+1:]...)
	} else {
		page = append(append(page, '}'), line[end:]...)
	}
	return append(page, '\n')
}
