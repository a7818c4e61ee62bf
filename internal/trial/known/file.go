package known

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/yamlfile"
)

// Flag names the file on the command line.
const Flag = "known-findings"

// mostBytes is above the limit of the parser, which refuses a longer file.
const mostBytes = 1 << 20

// content matches a line that is neither empty nor a comment.
var content = regexp.MustCompile(`(?m)^[\s\x{feff}]*[^#\s\x{feff}]`)

// Read reads a list. Without a path, or from a file that has only comments, the list is empty.
func Read(path string) (List, error) {
	if path == "" {
		return nil, nil
	}
	text, err := beginningOf(path)
	if err != nil {
		return nil, shell.Usage("--%s: %w: name a file, which may be empty", Flag, err)
	}
	if !content.Match(text) {
		return nil, nil
	}
	var list []Entry
	if err := yamlfile.Parse(path, text, &list, func(v yamlfile.Value) { List(list).validate(v) }); err != nil {
		return nil, shell.Usage("%w", err)
	}
	return list, nil
}

func beginningOf(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, mostBytes))
}

func (l List) validate(v yamlfile.Value) {
	for i, e := range l {
		if strings.TrimSpace(e.Fault) == "" {
			v.At(i, "fault").Wrong(`name the fault as the terminal has printed it, or write "*" for any`)
		}
		if strings.Trim(e.Failed, "* ") == "" {
			v.At(i, "failed").Wrong("name what has failed as the terminal has printed it")
		}
		if strings.TrimSpace(e.Reason) == "" {
			v.At(i, "reason").Wrong("say why this finding is accepted, for example with its ticket")
		}
	}
}

// Proposal returns the entries for some sightings under a heading, or "". All of it can be appended to a file.
func Proposal(all []Sighting) string {
	const mostEntries, mostOthers = 40, 5
	var entries []string
	for _, s := range all {
		if len(s.Faults) == 0 { // its folder was edited
			continue
		}
		remark := ""
		if others := s.Faults[1:min(len(s.Faults), 1+mostOthers)]; len(others) > 0 {
			remark = fmt.Sprintf(" # the last one; before it came %q", others)
		}
		for _, failed := range s.proposed() {
			entry := fmt.Sprintf("- fault: %q%s\n  failed: %q\n  reason: not yet fixed\n", s.Faults[0], remark, failed)
			if !slices.Contains(entries, entry) {
				entries = append(entries, entry)
			}
		}
	}
	if len(entries) == 0 {
		return ""
	}
	if more := len(entries) - mostEntries; more > 0 {
		entries = append(entries[:mostEntries], fmt.Sprintf("# and %d more\n", more))
	}
	return "# To accept a finding for now, add its entry to a file that you name with --" + Flag + ":\n" + strings.Join(entries, "")
}
