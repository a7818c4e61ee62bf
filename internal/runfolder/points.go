package runfolder

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"
)

// PointsFile says how often the nodes have passed each [Point].
const PointsFile = "points.json"

// Point is a place in a node's program at which a failpoint can act.
type Point struct {
	Call   string // such as write, sync or rename
	File   string // a pattern for path.Match, relative to the data directory
	During string // first-start, restart, the name of an action of the system, or ""
}

// FunctionPoint returns the point at the entry of a function.
func FunctionPoint(name string) Point { return Point{Call: "function", File: name} }

const duringWord = " during "

// String returns the point as in "sync log/*.wal" or "rename snap/db during defragment".
func (p Point) String() string {
	if p.During == "" {
		return p.Call + " " + p.File
	}
	return p.Call + " " + p.File + duringWord + p.During
}

// ParsePoint is the inverse of [Point.String].
func ParsePoint(text string) (Point, error) {
	var p Point
	p.Call, p.File, _ = strings.Cut(text, " ")
	if i := strings.LastIndex(p.File, duringWord); i >= 0 {
		p.File, p.During = p.File[:i], p.File[i+len(duringWord):]
	}
	if p.Call == "" || p.File == "" || p.String() != text {
		return Point{}, fmt.Errorf(`%q is no point: write a call and a file, as in "sync log/*.wal" or "rename db during restart"`, text)
	}
	return p, nil
}

// WritePoints replaces what [Folder.Points] returns.
func (f *Folder) WritePoints(counts map[Point]int) error {
	byText := map[string]int{}
	for p, count := range counts {
		byText[p.String()] = count
	}
	return f.WriteJSON(PointsFile, byText)
}

// Points returns how often the nodes have passed each point. It is empty for a run that did not watch their disks.
func (f *Folder) Points() (map[Point]int, error) {
	var byText map[string]int
	if err := f.ReadJSON(PointsFile, &byText); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	counts := map[Point]int{}
	for text, count := range byText {
		p, err := ParsePoint(text)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Path(PointsFile), err)
		}
		counts[p] = count
	}
	return counts, nil
}
