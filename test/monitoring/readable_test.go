package monitoring_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// legends are the names of the series that the panels show so far, with dashboard and panel.
type legends map[string]bool

// misleading returns what readers would misread, or not see at all, in the answer to a query. uptime is the age of the cluster.
func (taken legends) misleading(q query, shown []series, uptime time.Duration) []string {
	var problems []string
	for _, line := range shown {
		name, err := legendOf(q.legend, line.labels)
		if err != nil {
			problems = append(problems, err.Error())
		}
		id := strings.Join([]string{q.dashboard, q.title, name}, "/")
		if taken[id] {
			problems = append(problems, fmt.Sprintf("two series are called %q: add a label to the legend, or sum over it", name))
		}
		taken[id] = true
		if problem := implausible(q, line.values, uptime); problem != "" {
			problems = append(problems, name+problem)
		}
	}
	return problems
}

var placeholder = regexp.MustCompile(`{{\s*(\w+)\s*}}`)

// legendOf returns the name that Grafana gives to a series. Each label in it must have a value.
func legendOf(format string, labels map[string]string) (string, error) {
	var err error
	name := placeholder.ReplaceAllStringFunc(format, func(text string) string {
		label := placeholder.FindStringSubmatch(text)[1]
		if labels[label] == "" {
			err = fmt.Errorf("legend %q: series %v has no %s", format, labels, label)
		}
		return labels[label]
	})
	if format == "" {
		err = fmt.Errorf("series %v has no legend", labels)
	}
	return name, err
}

// slack is how far a value may exceed what is possible. Rates are extrapolated, and a quantile is in a wide bucket.
const slack = 4

// implausible says why the values of a series cannot be right for the panel's unit, or do not appear on it.
func implausible(q query, values []float64, uptime time.Duration) string {
	low, high := slices.Min(values), slices.Max(values)
	switch {
	case q.drawing == "state-timeline":
		for _, v := range values {
			if _, ok := q.field.Mappings[0].Options[fmt.Sprint(v)]; !ok {
				return fmt.Sprintf(" has the value %v, which has no text", v)
			}
		}
	case q.drawing != "timeseries": // an annotation, or the numbers of observations in a bucket
	case q.field.Min != nil && low < *q.field.Min:
		return fmt.Sprintf(" is %v, but the axis begins at %v", low, *q.field.Min)
	case q.field.Max != nil && high > slack**q.field.Max:
		return fmt.Sprintf(" is %v, but the axis ends at %v", high, *q.field.Max)
	case q.field.Unit == "percentunit" && high > slack:
		return fmt.Sprintf(" is %.1f %%, more than everything", 100*high)
	case q.field.Unit == "s" && high > slack*uptime.Seconds():
		return fmt.Sprintf(" is %v s, longer than the cluster exists", high)
	}
	return ""
}

// misleading must find each way to mislead.
func TestCheckFindsWhatReadersWouldMisread(t *testing.T) {
	zero, one := 0.0, 1.0
	line := func(node string, values ...float64) series {
		return series{labels: map[string]string{"node": node}, values: values}
	}
	roles := field{Unit: "none"}
	roles.Mappings = append(roles.Mappings, struct {
		Options map[string]any `json:"options"`
	}{map[string]any{"0": "follower", "3": "leader"}})
	for name, c := range map[string]struct {
		legend, drawing string
		field           field
		shown           []series
		want            string
	}{
		"right":            {"{{node}}", "timeseries", field{Unit: "s", Min: &zero}, []series{line("n1", 0, 59), line("n2", 0)}, ""},
		"no such label":    {"{{peer}}", "timeseries", field{Unit: "s"}, []series{line("n1", 1)}, "has no peer"},
		"no legend":        {"", "timeseries", field{Unit: "s"}, []series{line("n1", 1)}, "has no legend"},
		"same name":        {"all", "timeseries", field{Unit: "s"}, []series{line("n1", 1), line("n2", 1)}, `two series are called "all"`},
		"milliseconds":     {"{{node}}", "timeseries", field{Unit: "s"}, []series{line("n1", 2, 250)}, "n1 is 250 s, longer than the cluster exists"},
		"percent":          {"{{node}}", "timeseries", field{Unit: "percentunit"}, []series{line("n1", 0.5, 50)}, "n1 is 5000.0 %"},
		"below the axis":   {"{{node}}", "timeseries", field{Unit: "short", Min: &zero}, []series{line("n1", -3, 50)}, "n1 is -3, but the axis begins at 0"},
		"above the axis":   {"{{node}}", "timeseries", field{Unit: "short", Max: &one}, []series{line("n1", 0, 5)}, "n1 is 5, but the axis ends at 1"},
		"states":           {"{{node}}", "state-timeline", roles, []series{line("n1", 0, 3)}, ""},
		"state of no name": {"{{node}}", "state-timeline", roles, []series{line("n1", 0, 2)}, "n1 has the value 2, which has no text"},
	} {
		q := query{legend: c.legend, drawing: c.drawing, field: c.field}
		got := strings.Join(legends{}.misleading(q, c.shown, time.Minute), "; ")
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
