package dashboards

import (
	"cmp"
	"context"
	"io"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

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

	mu       sync.Mutex          // guards the fields below
	pages    map[string]families // the last one of each process, with its labels; the proxy has the name ""
	fetching map[string]bool
}

// families are metrics by their names.
type families map[string]*dto.MetricFamily

// gather fetches the pages of all processes at the same time. On a busy host, a process may answer too late. Then its last page stands
// in, because a gap would show a cluster without a leader.
func gather(client *http.Client, clusters []*Cluster) families {
	all := families{}
	var fetches sync.WaitGroup
	for _, c := range clusters {
		if c.Proxy != nil {
			c.refresh(&fetches, client, *c.Proxy, map[string]string{"job": "chaosproxy", "cluster": c.Name, "instance": c.Name})
		}
		for _, node := range c.Nodes() {
			// The instance has no port, so that the next run of the scenario continues the same series.
			labels := map[string]string{"job": "raft", "cluster": c.Name, "node": node.Node, "instance": c.Name + "/" + node.Node}
			all.add(withLabels(upPage(node.URL != ""), labels))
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
			all.add(page)
		}
		c.mu.Unlock()
	}
	return all
}

// refresh begins to fetch the page of a process, unless that is under way. It forgets the page of one that is not running.
func (c *Cluster) refresh(fetches *sync.WaitGroup, client *http.Client, target observe.Target, labels map[string]string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.pages == nil {
		c.pages = map[string]families{}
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
		page := withLabels(fetch(client, target), labels)
		c.mu.Lock()
		defer c.mu.Unlock()
		c.pages[target.Node] = page
		c.fetching[target.Node] = false
	})
}

func upPage(isRunning bool) families {
	value := 0.0
	if isRunning {
		value = 1
	}
	return families{nodeUp: {Name: new(nodeUp), Type: dto.MetricType_GAUGE.Enum(), Metric: []*dto.Metric{{Gauge: &dto.Gauge{Value: &value}}}}}
}

// fetch returns nil after any error. The dashboards then show a gap, as for a node that Prometheus cannot reach.
func fetch(client *http.Client, target observe.Target) families {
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
	parser := expfmt.NewTextParser(model.LegacyValidation)
	page, err := parser.TextToMetricFamilies(http.MaxBytesReader(nil, response.Body, maxPageBytes))
	if err != nil || response.StatusCode != http.StatusOK {
		return nil
	}
	return page
}

// withLabels adds labels to each metric of a page. As in Prometheus, a label of the same name gets the prefix exported_.
func withLabels(page families, labels map[string]string) families {
	var added []*dto.LabelPair
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		added = append(added, &dto.LabelPair{Name: new(name), Value: new(labels[name])})
	}
	for _, family := range page {
		for _, metric := range family.Metric {
			for _, own := range metric.Label {
				if _, clashes := labels[own.GetName()]; clashes {
					own.Name = new("exported_" + own.GetName())
				}
			}
			metric.Label = slices.Concat(metric.Label, added)
		}
	}
	return page
}

func (f families) add(page families) {
	for name, family := range page {
		known := cmp.Or(f[name], &dto.MetricFamily{Name: family.Name, Help: family.Help, Type: family.Type})
		known.Metric = append(known.Metric, family.Metric...)
		f[name] = known
	}
}

func writePage(w io.Writer, all families) error {
	for _, family := range all {
		if _, err := expfmt.MetricFamilyToText(w, family); err != nil {
			return err
		}
	}
	return nil
}
