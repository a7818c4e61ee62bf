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
	// answerTime is how long a process has to answer. Prometheus gives the whole page a second, and a frozen node must not use that up.
	answerTime   = 700 * time.Millisecond
	maxPageBytes = 16 << 20

	// nodeUp stands in for Prometheus's own series "up". That one would raise an alert for each cluster whose scenario is over.
	nodeUp = "harness_node_up"
)

// Cluster is the cluster of one scenario.
type Cluster struct {
	Name  string
	Proxy *observe.Target         // nil: it has none
	Nodes func() []observe.Target // those that have been started; one that is not running has no URL
}

// families are metrics by their names.
type families map[string]*dto.MetricFamily

// gather fetches the pages of all processes at the same time. One that does not answer is left out.
func gather(ctx context.Context, client *http.Client, clusters []*Cluster) families {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	all := families{}
	var mu sync.Mutex // guards all
	var fetches sync.WaitGroup
	add := func(page families, labels map[string]string) {
		mu.Lock()
		defer mu.Unlock()
		all.add(page, labels)
	}
	for _, c := range clusters {
		if c.Proxy != nil {
			labels := map[string]string{"job": "chaosproxy", "cluster": c.Name, "instance": c.Name}
			fetches.Go(func() { add(fetch(ctx, client, *c.Proxy), labels) })
		}
		for _, node := range c.Nodes() {
			// The instance has no port, so that the next run of the scenario continues the same series.
			labels := map[string]string{"job": "raft", "cluster": c.Name, "node": node.Node, "instance": c.Name + "/" + node.Node}
			add(upPage(node.URL != ""), labels)
			if node.URL != "" {
				fetches.Go(func() { add(fetch(ctx, client, node), labels) })
			}
		}
	}
	fetches.Wait()
	return all
}

func upPage(isRunning bool) families {
	value := 0.0
	if isRunning {
		value = 1
	}
	return families{nodeUp: {Name: new(nodeUp), Type: dto.MetricType_GAUGE.Enum(), Metric: []*dto.Metric{{Gauge: &dto.Gauge{Value: &value}}}}}
}

// fetch returns nil after any error. The dashboards then show a gap, as for a node that Prometheus cannot reach.
func fetch(ctx context.Context, client *http.Client, target observe.Target) families {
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

// add takes over the metrics of a page, with further labels. As in Prometheus, a label of the same name gets the prefix exported_.
func (f families) add(page families, labels map[string]string) {
	var added []*dto.LabelPair
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		added = append(added, &dto.LabelPair{Name: new(name), Value: new(labels[name])})
	}
	for name, family := range page {
		for _, metric := range family.Metric {
			for _, own := range metric.Label {
				if _, clashes := labels[own.GetName()]; clashes {
					own.Name = new("exported_" + own.GetName())
				}
			}
			metric.Label = slices.Concat(metric.Label, added)
		}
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
