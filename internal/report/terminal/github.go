package terminal

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// Annotate prints a workflow command of GitHub Actions for each scenario that did not pass, and each warning. GitHub shows them at the top of the job.
func (t *Terminal) Annotate(results []runfolder.Result) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, r := range results {
		for _, w := range r.Warnings {
			t.print(fmt.Sprintf("::warning title=%s::%s\n", escapeProperty(r.Name()+": warning"), escapeCommand(w.String())))
		}
		level := "warning"
		switch r.Verdict {
		case check.Pass:
			continue
		case check.Fail:
			level = "error"
		}
		t.print(fmt.Sprintf("::%s title=%s::%s\n", level, escapeProperty(r.Name()+": "+string(r.Verdict)), escapeCommand(cmp.Or(r.Story, r.Summary)+"\n"+r.Again)))
	}
}

// escapeCommand escapes the text of a workflow command. An unescaped newline would end the command.
func escapeCommand(s string) string {
	return strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A").Replace(printable(s))
}

var escapeSequence = regexp.MustCompile(`\x1b(\[[0-?]*[ -/]*[@-~]|\][^\a\x1b\n]*(\a|\x1b\\))`)

// printable removes the escape sequences of terminals, and replaces other control characters, except line ends, by spaces.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if r == '\n' || r == '\r' || unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, escapeSequence.ReplaceAllString(s, ""))
}

// escapeProperty escapes the value of a property of a workflow command.
func escapeProperty(s string) string {
	return strings.NewReplacer(":", "%3A", ",", "%2C").Replace(escapeCommand(s))
}

// WriteMarkdown writes the results for the summary of a step on GitHub. Scenarios that passed are folded. The argument "where" is the path
// of the run's report.
func WriteMarkdown(w io.Writer, results []runfolder.Result, where string) error {
	var text strings.Builder
	rows := map[check.Verdict]*strings.Builder{check.Fail: {}, check.Unknown: {}, check.Pass: {}}
	counts := map[check.Verdict]int{}
	skipped := 0
	for _, r := range results {
		if r.IsSkipped {
			skipped++
			continue
		}
		verdict := r.Verdict
		if rows[verdict] == nil {
			verdict = check.Unknown
		}
		counts[verdict]++
		story := markdown(withKind(r, cmp.Or(r.Story, r.Summary)))
		if r.Caught != nil {
			story = "failed as expected: " + story
		}
		if verdict != check.Pass {
			story += "<br><code>" + markdown(r.Again) + "</code>"
		}
		fmt.Fprintf(rows[verdict], "| %s | %s | %.1f s | %d |\n", markdown(r.Name()), story, r.Seconds, r.Seed)
	}
	fmt.Fprintf(&text, "## %d failed, %d unknown, %d passed", counts[check.Fail], counts[check.Unknown], counts[check.Pass])
	if skipped > 0 {
		fmt.Fprintf(&text, ", %d left to earlier and later lists", skipped)
	}
	text.WriteString("\n\n")
	const head = "| scenario | what happened | time | seed |\n| --- | --- | ---: | ---: |\n"
	if counts[check.Fail] > 0 {
		text.WriteString("### Failed\n\n" + head + rows[check.Fail].String() + "\n")
	}
	if counts[check.Unknown] > 0 {
		text.WriteString("### Unknown\n\n" + head + rows[check.Unknown].String() + "\n")
	}
	lines := WarningLines(results...)
	for _, gap := range gapsOf(results) {
		lines = append(lines, gap.String())
	}
	if len(lines) > 0 {
		for _, line := range lines {
			text.WriteString("- " + markdown(line) + "\n")
		}
		text.WriteString("\n")
	}
	if counts[check.Pass] > 0 {
		text.WriteString("<details><summary>Passed</summary>\n\n" + head + rows[check.Pass].String() + "\n</details>\n\n")
	}
	fmt.Fprintf(&text, "The report is <code>%s</code>.\n\n", markdown(where))
	_, err := io.WriteString(w, text.String())
	return err
}

// markdown escapes text for a cell of a Markdown table, and joins its lines.
func markdown(s string) string {
	var text strings.Builder
	for _, r := range oneLine(printable(s)) {
		if strings.ContainsRune("\\`*_[]<>&|~#@$:", r) {
			fmt.Fprintf(&text, "&#%d;", r)
			continue
		}
		text.WriteRune(r)
	}
	return text.String()
}
