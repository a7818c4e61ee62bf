package terminal

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// These types are the part of JUnit's XML format that build servers read. The verdict "unknown" becomes an error, not a failure.
type (
	xmlSuites struct {
		XMLName xml.Name   `xml:"testsuites"`
		Suites  []xmlSuite `xml:"testsuite"`
	}
	xmlSuite struct {
		Name     string    `xml:"name,attr"`
		Tests    int       `xml:"tests,attr"`
		Failures int       `xml:"failures,attr"`
		Errors   int       `xml:"errors,attr"`
		Skipped  int       `xml:"skipped,attr,omitempty"`
		Time     string    `xml:"time,attr"`
		Stamp    string    `xml:"timestamp,attr,omitempty"`
		Cases    []xmlCase `xml:"testcase"`
	}
	xmlCase struct {
		Name    string     `xml:"name,attr"`
		Class   string     `xml:"classname,attr"`
		Time    string     `xml:"time,attr"`
		Failure *xmlDetail `xml:"failure"`
		Error   *xmlDetail `xml:"error"`
		Skipped *xmlDetail `xml:"skipped"`
		Output  string     `xml:"system-out,omitempty"`
	}
	xmlDetail struct {
		Message string `xml:"message,attr"`
		Type    string `xml:"type,attr,omitempty"`
		Text    string `xml:",chardata"`
	}
)

// WriteJUnit writes the results of a run as one test suite.
func WriteJUnit(w io.Writer, results []runfolder.Result) error {
	suite := xmlSuite{Name: "whitewater", Tests: len(results)}
	seconds := 0.0
	for _, r := range results {
		seconds += r.Seconds
		c := xmlCase{Name: xmlText(r.Scenario + r.Settings), Class: "whitewater.scenario", Time: fmt.Sprintf("%.3f", r.Seconds), Output: xmlText(r.Summary)}
		for _, w := range r.Warnings {
			c.Output += xmlText("\nwarning: " + oneLine(w.String()))
		}
		detail := &xmlDetail{Message: xmlText(withKind(r, r.Summary)), Type: string(r.Verdict), Text: xmlText(strings.Join(details(r), "\n"))}
		switch r.Verdict {
		case check.Pass:
			if r.IsSkipped {
				c.Skipped = &xmlDetail{Message: detail.Message}
				suite.Skipped++
			}
		case check.Fail:
			c.Failure = detail
			suite.Failures++
		default:
			c.Error = detail
			suite.Errors++
		}
		suite.Cases = append(suite.Cases, c)
	}
	suite.addGaps(results)
	suite.Time = fmt.Sprintf("%.3f", seconds)
	if len(results) > 0 {
		suite.Stamp = results[0].Started.UTC().Format("2006-01-02T15:04:05")
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	e := xml.NewEncoder(w)
	e.Indent("", "  ")
	if err := e.Encode(xmlSuites{Suites: []xmlSuite{suite}}); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

// addGaps adds a skipped test for each.
func (s *xmlSuite) addGaps(results []runfolder.Result) {
	for _, gap := range gapsOf(results) {
		s.Cases = append(s.Cases, xmlCase{Name: gap.Name, Class: "whitewater.scenario", Time: "0", Skipped: &xmlDetail{Message: xmlText(gap.Text)}})
		s.Tests++
		s.Skipped++
	}
}

func gapsOf(results []runfolder.Result) (all []runfolder.Gap) {
	for _, r := range results {
		all = append(all, r.Gaps...)
	}
	return all
}

// xmlText removes the characters that XML 1.0 forbids even when they are escaped: most control characters, surrogates, U+FFFE and
// U+FFFF. Invalid UTF-8 becomes U+FFFD.
func xmlText(s string) string {
	return strings.Map(func(r rune) rune {
		if r == '\t' || r == '\n' || r == '\r' ||
			r >= 0x20 && r <= 0xD7FF || r >= 0xE000 && r <= 0xFFFD || r >= 0x10000 && r <= 0x10FFFF {
			return r
		}
		return -1
	}, strings.ToValidUTF8(s, "\uFFFD"))
}
