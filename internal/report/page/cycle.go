package page

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"whitewater/internal/report/view"
)

// Sizes in the drawing of a cycle, in pixels.
const (
	cycleMargin = 4
	letterWidth = 8
	lineHeight  = 20
	arrowLength = 48
	backRoom    = 170 // beside the boxes, for the edge from the last to the first
	maxLetters  = 64  // of a line in a box
)

// cycleDrawing is a cycle as a column of boxes. Each has an arrow to the next, and the last has one back to the first.
type cycleDrawing struct {
	Width, Height int
	Boxes         []cycleBox
	Arrows        []cycleArrow
}

type cycleBox struct {
	X, Y, Width, Height int
	Lines               []cycleLabel
}

type cycleArrow struct {
	Path  string
	Label cycleLabel
}

type cycleLabel struct {
	X, Y        int
	Text, Class string
}

func drawCycle(steps []view.Step) (d cycleDrawing) {
	width, y := 0, cycleMargin
	for i, step := range steps {
		box := cycleBox{X: cycleMargin, Y: y, Height: lineHeight*(len(step.Micro)+1) + lineHeight/2}
		into := steps[(i+len(steps)-1)%len(steps)]
		for j, text := range append([]string{step.Title}, step.Micro...) {
			line := cycleLabel{X: cycleMargin + letterWidth, Y: y + lineHeight*(j+1), Text: abridge(text)}
			if words := strings.Fields(text); j == 0 {
				line.Class = "title"
			} else if len(words) > 1 && (words[1] == step.Key || words[1] == into.Key) {
				line.Class = "involved"
			}
			width = max(width, letterWidth*(utf8.RuneCountInString(line.Text)+2))
			box.Lines = append(box.Lines, line)
		}
		d.Boxes, y = append(d.Boxes, box), y+box.Height+arrowLength
	}
	d.Width, d.Height = cycleMargin+width+backRoom, y-arrowLength+cycleMargin
	for i, step := range steps {
		d.Boxes[i].Width = width
		from, label := d.Boxes[i], cycleLabel{Text: fmt.Sprintf("%d. %s %s", i+1, step.Kind, step.Key)}
		x, y := cycleMargin+4*letterWidth, from.Y+from.Height
		path := fmt.Sprintf("M%d %dv%d", x, y, arrowLength)
		label.X, label.Y = x+letterWidth, y+arrowLength/2
		if i == len(steps)-1 {
			x = cycleMargin + width
			path = fmt.Sprintf("M%d %dh%dV%dH%d", x, y-lineHeight, 4*letterWidth, cycleMargin+lineHeight, x)
			label.X, label.Y = x+5*letterWidth, d.Height/2
		}
		d.Arrows = append(d.Arrows, cycleArrow{path, label})
	}
	return d
}

// abridge keeps the key at the start of a long line, and the newest elements at its end.
func abridge(text string) string {
	letters := []rune(text)
	if len(letters) <= maxLetters {
		return text
	}
	return string(letters[:maxLetters/3]) + "…" + string(letters[len(letters)-maxLetters*2/3:])
}
