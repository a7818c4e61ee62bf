package main

import (
	"fmt"
	"strings"
)

// of returns a selector for the series of a metric that belong to the chosen cluster and nodes.
func of(metric string, matchers ...string) string {
	selector := metric + `{cluster="$cluster",node=~"$node"`
	for _, m := range matchers {
		selector += "," + m
	}
	return selector + "}"
}

// inCluster returns a selector for the series of a metric that belong to the chosen cluster. Only nodes have the label node.
func inCluster(metric string, matchers ...string) string {
	return metric + "{" + strings.Join(append([]string{`cluster="$cluster"`}, matchers...), ",") + "}"
}

// counted returns how much a counter rose within the rate interval, summed by labels.
func counted(labels, selector string) string {
	return fmt.Sprintf("sum by (%s) (increase(%s[$__rate_interval]))", labels, selector)
}

// happened returns how often something happened within the rate interval, by labels. Where it did not, there is no value: the legend
// would name all labels that a node knows.
func happened(labels, selector string) string { return counted(labels, selector) + " > 0" }

// perSecond returns how fast a counter rises, summed by labels.
func perSecond(labels, selector string) string {
	return fmt.Sprintf("sum by (%s) (rate(%s[$__rate_interval]))", labels, selector)
}

// perSecondIfAny is perSecond without the labels that have never been counted.
func perSecondIfAny(labels, selector string) string {
	return perSecond(labels, selector) + fmt.Sprintf(" and sum by (%s) (%s) > 0", labels, selector)
}

// p99 returns the time that 99 % of a histogram's observations did not exceed, by labels. selector must select its buckets.
func p99(labels, selector string) string {
	return fmt.Sprintf("histogram_quantile(0.99, %s)", perSecond(labels+", le", selector))
}

// mean returns the mean of a histogram's observations by labels. There is no value without an observation.
func mean(labels, histogram string) string {
	return counted(labels, of(histogram+"_sum")) + " / (" + counted(labels, of(histogram+"_count")) + " > 0)"
}

// rose has a value where a gauge has just risen, also across a gap. It needs no two samples within the rate interval, which for an
// annotation follows from its step and not from the scrape interval.
func rose(selector string) string {
	return fmt.Sprintf("%[1]s > last_over_time(%[1]s[5m] offset $__rate_interval)", selector)
}
