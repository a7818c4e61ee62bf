package system

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/base/yamlfile"
)

// HasOwnProcessIDs reports whether each start of a node's main process is that of a container under Docker: it has new process ids and an
// empty /dev/shm, and all other processes end with it. Further processes of a node must outlast it, so they rule that out.
func (s *System) HasOwnProcessIDs() bool {
	return s.HasImage() && (s.Compose || s.InitProcess != nil) && len(s.Processes) == 0
}

// HasInitProcess reports whether another process than the main one has the id 1.
func (s *System) HasInitProcess() bool {
	return !s.HasOwnProcessIDs() || s.InitProcess != nil && *s.InitProcess
}

// Ulimit is an entry of Container.Ulimits.
type Ulimit struct {
	Name       string
	Resource   int    // its number in Linux
	Soft, Hard uint64 // the largest value means no limit
	Default    bool   // the file does not have it
}

// ulimitNames are in the order of their numbers.
const ulimitNames = "cpu fsize data stack core rss nproc nofile memlock as locks sigpending msgqueue nice rtprio rttime"

// Limits returns the limits of a node in an image, one for each name. A compose file has Docker's limit of open files by default.
func (s *System) Limits() (all []Ulimit) {
	if l, err := parseUlimit("nofile=1048576"); err == nil && s.Compose {
		l.Default = true
		all = append(all, l)
	}
	for _, text := range s.Ulimits {
		if l, err := parseUlimit(text); err == nil { // System.validate has reported the others
			all = append(slices.DeleteFunc(all, func(earlier Ulimit) bool { return earlier.Name == l.Name }), l)
		}
	}
	return all
}

func parseUlimit(text string) (Ulimit, error) {
	names := strings.Fields(ulimitNames)
	name, values, _ := strings.Cut(text, "=")
	softText, hardText, _ := strings.Cut(values, ":")
	soft, softErr := strconv.ParseInt(softText, 10, 64)
	hard, hardErr := strconv.ParseInt(cmp.Or(hardText, softText), 10, 64)
	l := Ulimit{Name: name, Resource: slices.Index(names, name), Soft: uint64(soft), Hard: uint64(hard)}
	switch {
	case l.Resource < 0:
		return l, errors.New("there is no such limit: write one of " + strings.Join(names, ", "))
	case softErr != nil || hardErr != nil || min(soft, hard) < -1:
		return l, errors.New("write name=number or name=soft:hard, with -1 for no limit")
	case l.Soft > l.Hard:
		return l, errors.New("the soft limit is above the hard one: lower it")
	}
	return l, nil
}

func validateUlimits(v yamlfile.Value, limits []string) {
	for _, text := range limits {
		if _, err := parseUlimit(text); err != nil {
			v.Wrong("%q: %v", text, err)
		}
	}
}
