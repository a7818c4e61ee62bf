package observe

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Selection chooses series from the page of any program.
type Selection struct {
	Names []string                    // as the page writes them, such as latency_seconds_count
	Keep  func(node, key string) bool // chooses among the series with these names
	UTF8  bool                        // ask for names such as http.requests as they are, and not with underscores
}

// maxSelected is how many series a Selection may choose from one page.
const maxSelected = 1000

// startTime is the metric by which processes are told apart.
const startTime = "process_start_time_seconds"

const quotedText = `"(?:[^"\\]|\\.)*"`

var (
	// seriesAndValue leaves out the time and the exemplar. Only in these does a sample of OpenMetrics differ from Prometheus's text format.
	seriesAndValue = regexp.MustCompile(`^[^\s{]*(?:\s*\{(?:[^"}]|` + quotedText + `)*\}\s*|\s+)\S+`)
	quotedName     = regexp.MustCompile(`^\{(?:(?:[^"}]|` + quotedText + `)*,)?\s*(` + quotedText + `)\s*[,}]`)

	commentOrSample = regexp.MustCompile(`^#|^(?:[a-zA-Z_:][\w:.-]*\s|[\w:.-]*\s*\{.*\})\s*[-+]?(?i:[\d.]|inf|nan)`)
)

// nameOf returns the name of the metric in a line. One in quotes stands among the labels.
func nameOf(line []byte) string {
	if end := bytes.IndexAny(line, "{ \t"); end > 0 {
		return string(line[:end])
	}
	if m := quotedName.FindSubmatch(line); m != nil {
		name, _ := strconv.Unquote(string(m[1])) // a wrong name is nobody's
		return name
	}
	return ""
}

// accept returns the header Accept; "": the server's default will do.
func (s *Selection) accept() string {
	if !s.UTF8 {
		return ""
	}
	return "text/plain;version=1.0.0;escaping=allow-utf-8,text/plain;version=0.0.4;escaping=allow-utf-8;q=0.9,*/*;q=0.1"
}

// read parses only the lines with the chosen names. That is much faster, and a mistake in another line does no harm.
func (s *Selection) read(node string, page io.Reader) (map[string]float64, error) {
	var chosen bytes.Buffer
	lines := bufio.NewScanner(page)
	lines.Buffer(nil, maxPageBytes)
	hasText, hasMetrics := false, false
	for lines.Scan() {
		line := bytes.TrimSpace(bytes.TrimPrefix(lines.Bytes(), []byte("\uFEFF")))
		hasText, hasMetrics = hasText || len(line) > 0, hasMetrics || commentOrSample.Match(line)
		if name := nameOf(line); name != startTime && !slices.Contains(s.Names, name) {
			continue
		}
		if plain := seriesAndValue.Find(line); plain != nil {
			line = plain
		}
		chosen.Write(line)
		chosen.WriteByte('\n')
	}
	if err := lines.Err(); err != nil {
		return nil, err
	}
	if hasText && !hasMetrics { // otherwise a page such as "try again later" would say that every counter is 0
		return nil, errors.New("the page is not in Prometheus's text format")
	}
	series, err := parseAll(&chosen, func(string) bool { return true })
	start := 0.0
	maps.DeleteFunc(series, func(key string, value float64) bool {
		if key == startTime || strings.HasPrefix(key, startTime+"{") {
			start = max(start, value)
		}
		return !s.Keep(node, key)
	})
	if len(series) > maxSelected {
		return nil, fmt.Errorf("%d series match, and at most %d are read: choose fewer by their labels", len(series), maxSelected)
	}
	if start != 0 {
		series[startTime] = start
	}
	return series, err
}
