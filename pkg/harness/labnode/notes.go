package labnode

import (
	"regexp"
	"strconv"

	"whitewater"
)

var noteRow = regexp.MustCompile(`(?m)^\| (\d+) \| ([^|]+) \|`)

// Notes returns the notes of scenarios/lab/notes.md by number.
func Notes() map[int]string {
	notes := map[int]string{}
	for _, row := range noteRow.FindAllStringSubmatch(whitewater.LabNotes, -1) {
		number, err := strconv.Atoi(row[1])
		if err != nil {
			panic(err) // unreachable: noteRow matches only digits, in an embedded file
		}
		notes[number] = row[2]
	}
	return notes
}
