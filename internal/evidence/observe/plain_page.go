package observe

import (
	"math"
	"strconv"
	"strings"
)

// parsePlainPage reads a page of counters and gauges as Prometheus's Go client writes it. The text before each value is then its [Key]
// already, which makes this many times faster than parsePage. For any other page, ok is false.
func parsePlainPage(page string, keep func(metric string) bool) (series map[string]float64, ok bool) {
	series = make(map[string]float64, strings.Count(page, "\n"))
	metric := ""
	isKept := false
	for line := range strings.Lines(page) {
		line, isWhole := strings.CutSuffix(line, "\n")
		if !isWhole {
			return nil, false
		}
		if strings.HasPrefix(line, "# HELP ") {
			continue
		}
		if declared, isType := strings.CutPrefix(line, "# TYPE "); isType {
			name, kind, _ := strings.Cut(declared, " ")
			if !isPlainName(name) || (kind != "counter" && kind != "gauge") {
				return nil, false
			}
			metric = name
			isKept = keep(name)
			continue
		}
		key, value, isPlain := parsePlainSample(line, metric)
		if _, twice := series[key]; twice || !isPlain {
			return nil, false
		}
		if isKept {
			series[key] = value
		}
	}
	return series, true
}

func parsePlainSample(line, metric string) (key string, value float64, ok bool) {
	key, number, _ := strings.Cut(line, " ")
	labels, isOfMetric := strings.CutPrefix(key, metric)
	if metric == "" || !isOfMetric || !arePlainLabels(labels) {
		return "", 0, false
	}
	value, err := strconv.ParseFloat(number, 64)
	return key, value, err == nil && !math.IsNaN(value) && !math.IsInf(value, 0)
}

// arePlainLabels reports whether labels in braces are sorted and quoted as in a [Key].
func arePlainLabels(text string) bool {
	if text == "" {
		return true
	}
	if text[0] != '{' || text[len(text)-1] != '}' {
		return false
	}
	previous := ""
	for pair := range strings.SplitSeq(text[1:len(text)-1], ",") {
		name, quoted, _ := strings.Cut(pair, `="`)
		value, isClosed := strings.CutSuffix(quoted, `"`)
		isPlain := isClosed && isPlainName(name) && !strings.ContainsFunc(value, mayNeedEscape)
		if !isPlain || pair <= previous {
			return false
		}
		previous = pair
	}
	return true
}

func isPlainName(name string) bool {
	return name != "" && !strings.ContainsFunc(name, func(r rune) bool { return r != '_' && (r < 'a' || r > 'z') })
}

func mayNeedEscape(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' }
