package monitoring_test

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"testing"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"whitewater/internal/cluster"
)

type kind string

const (
	counter   kind = "counter"
	gauge     kind = "gauge"
	histogram kind = "histogram"
	other     kind = "summary or untyped"
)

// metric is a metric that a process exports, with its labels and all their values.
type metric struct {
	kind   kind
	labels map[string][]string
}

// exposition holds the metrics of one scrape by name, a histogram also by the names of its parts.
type exposition map[string]metric

// scrapeCluster returns the metrics of a proxy and of the nodes behind it. They export almost every series from their start.
// The leader has some of its own.
func scrapeCluster(t *testing.T) exposition {
	t.Helper()
	c := startCluster(t, cluster.Options{Flags: map[string]string{"election-timeout": "3s"}}) // a stall must not change the leader
	var leader string
	if err := c.Await(t.Context(), "a leader", func(s cluster.Snapshot) bool {
		leader = s.Leader()
		return leader != ""
	}); err != nil {
		t.Fatal(err)
	}
	exported := exposition{}
	for _, url := range []string{c.ProxyURL(), c.url(leader)} {
		response, err := c.client.Get(url + "/metrics")
		if err != nil {
			t.Fatal(err)
		}
		found, err := readExposition(response.Body)
		if err := errors.Join(err, response.Body.Close()); err != nil || response.StatusCode != http.StatusOK {
			t.Fatalf("GET %s/metrics: %s %v", url, response.Status, err)
		}
		maps.Copy(exported, found)
	}
	return exported
}

func readExposition(r io.Reader) (exposition, error) {
	text := expfmt.NewTextParser(model.UTF8Validation)
	families, err := text.TextToMetricFamilies(r)
	if err != nil {
		return nil, fmt.Errorf("read the exposition: %w", err)
	}
	exported := exposition{}
	for name, family := range families {
		found := labelsOf(family)
		switch family.GetType() {
		case dto.MetricType_COUNTER:
			exported[name] = metric{counter, found}
		case dto.MetricType_GAUGE:
			exported[name] = metric{gauge, found}
		case dto.MetricType_HISTOGRAM:
			exported[name] = metric{histogram, found}
			exported[name+"_sum"] = metric{counter, found}
			exported[name+"_count"] = metric{counter, found}
			bucket := map[string][]string{"le": nil}
			for label, values := range found {
				bucket[label] = values
			}
			exported[name+"_bucket"] = metric{counter, bucket}
		default:
			exported[name] = metric{other, found}
		}
	}
	return exported, nil
}

func labelsOf(family *dto.MetricFamily) map[string][]string {
	found := map[string][]string{}
	for _, series := range family.GetMetric() {
		for _, pair := range series.GetLabel() {
			if !slices.Contains(found[pair.GetName()], pair.GetValue()) {
				found[pair.GetName()] = append(found[pair.GetName()], pair.GetValue())
			}
		}
	}
	return found
}
