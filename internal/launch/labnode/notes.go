package labnode

import (
	"fmt"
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

// Cite returns the notes with these numbers, each after its number. "notes" comes from [Notes].
func Cite(notes map[int]string, numbers []int) []string {
	var cited []string
	for _, number := range numbers {
		if text := notes[number]; text != "" {
			cited = append(cited, fmt.Sprintf("%d %s", number, text))
		}
	}
	return cited
}
