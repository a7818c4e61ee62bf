package disk

import (
	"regexp"
	"strings"
	"unicode"
)

// kind says what a call does, whichever system call the program uses for it.
type kind string

const (
	kindWrite      kind = "write"
	kindTruncate   kind = "truncate"
	kindAllocate   kind = "allocate"
	kindMap        kind = "map"
	kindSync       kind = "sync"
	kindCreate     kind = "create"
	kindRemove     kind = "remove"
	kindRename     kind = "rename"
	kindAttributes kind = "attributes"
)

// Calls returns the kinds of calls that a [Point] can have.
func Calls() (all []string) {
	for _, k := range []kind{kindWrite, kindSync, kindRename, kindCreate, kindRemove, kindTruncate, kindAllocate, kindMap, kindAttributes} {
		all = append(all, string(k))
	}
	return all
}

// Point is a place in a program, as far as its calls show it.
type Point struct {
	Call   string // one of [Calls]
	File   string // a pattern for path.Match, relative to the data directory, which is "."; for a rename, the new name
	During string // see [Disk.Label]
}

// maxPoints limits the points of a disk, for a program whose names of files follow no pattern. Later ones are not counted.
const maxPoints = 1000

// points counts calls.
type points struct {
	during   string
	counts   map[Point]int
	patterns map[string]string // of recently used files
}

func (p *points) add(k kind, file string) {
	if p.counts == nil {
		p.counts, p.patterns = map[Point]int{}, map[string]string{}
	}
	pattern, known := p.patterns[file]
	if !known {
		if len(p.patterns) >= maxPoints {
			clear(p.patterns)
		}
		pattern = patternOf(file)
		p.patterns[file] = pattern
	}
	if point := (Point{string(k), pattern, p.during}); len(p.counts) < maxPoints || p.counts[point] > 0 {
		p.counts[point]++
	}
}

var (
	uuid       = regexp.MustCompile(`[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}`)
	tempSuffix = regexp.MustCompile(`(?i)((?:^|[^a-z])te?mp[-._]?)\w{6,10}($|[./])`) // as from mkstemp
	word       = regexp.MustCompile(`[[:alnum:]]+`)
	hexNumber  = regexp.MustCompile(`^([0-9a-f]{4,}|[0-9A-F]{4,})$`)
	readable   = regexp.MustCompile(`^[0-9]*[a-z]*([A-Z][a-z]{2,})*[A-Z]*[0-9]*$`) // as in wal7, WiredTigerHS or MANIFEST
	number     = regexp.MustCompile(`[0-9*]+`)
)

// patternOf returns a pattern that matches a path, with * for the parts that differ between runs.
func patternOf(file string) string {
	const shortestRandom, shortestHash = 6, 8
	file = strings.Map(func(r rune) rune {
		if strings.ContainsRune(`*[\`, r) || r == ' ' || r == unicode.ReplacementChar || !unicode.IsPrint(r) {
			return '?'
		}
		return r
	}, file)
	file = tempSuffix.ReplaceAllString(uuid.ReplaceAllString(file, "*"), "$1*$2")
	file = word.ReplaceAllStringFunc(file, func(w string) string {
		if hexNumber.MatchString(w) && (len(w) >= shortestHash || number.MatchString(w)) || len(w) >= shortestRandom && !readable.MatchString(w) {
			return "*"
		}
		return w
	})
	return number.ReplaceAllString(file, "*")
}
