package page

import (
	"fmt"
	"math"
	"slices"

	"whitewater/internal/report/view"
)

// servicesDrawing has the services on an ellipse around 0, so that no arrow passes through a third one.
type servicesDrawing struct {
	Frame  string // the viewBox
	Width  int
	Boxes  []serviceBox
	Arrows []serviceArrow
}

type serviceBox struct {
	Name        string
	X, Y, Width float64 // of its middle
}

type serviceArrow struct {
	*view.Link
	Path string
}

const boxHeight = 26

// Outline returns the path around the box.
func (b serviceBox) Outline() string {
	return fmt.Sprintf("M%.0f %.0fh%.0fv%dh%.0fz", b.X-b.Width/2, b.Y-boxHeight/2, b.Width, boxHeight, -b.Width)
}

// towards returns the point at which a line to another box leaves this one.
func (b serviceBox) towards(other serviceBox) string {
	const gap = 3
	dx, dy := other.X-b.X, other.Y-b.Y
	share := min((b.Width/2+gap)/math.Abs(dx), (boxHeight/2+gap)/math.Abs(dy))
	return fmt.Sprintf("%.0f %.0f", b.X+share*dx, b.Y+share*dy)
}

func drawServices(links []*view.Link) (d servicesDrawing) {
	index := func(name string) int {
		return slices.IndexFunc(d.Boxes, func(b serviceBox) bool { return b.Name == name })
	}
	widest := 0.0
	for _, l := range links {
		for _, name := range []string{l.From, l.To} {
			if width := float64(letterWidth * (len(name) + 2)); index(name) < 0 {
				d.Boxes, widest = append(d.Boxes, serviceBox{Name: name, Width: width}), max(widest, width)
			}
		}
	}
	n := float64(len(d.Boxes))
	rx, ry := max(n, 6)*(widest+40)/5, 14*n
	for i := range d.Boxes {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / n)
		d.Boxes[i].X, d.Boxes[i].Y = math.Round(-rx*cos), math.Round(-ry*sin)
	}
	for _, l := range links {
		from, to := d.Boxes[index(l.From)], d.Boxes[index(l.To)]
		path := fmt.Sprintf("M%.0f %.0fc-10 -26 30 -26 20 0", from.X-10, from.Y-boxHeight/2) // between the nodes of one service
		if from != to {
			path = "M" + from.towards(to) + "L" + to.towards(from)
		}
		d.Arrows = append(d.Arrows, serviceArrow{l, path})
	}
	d.Width = int(2*rx+widest) + 2*cycleMargin
	d.Frame = fmt.Sprintf("%d %.0f %d %.0f", -d.Width/2, -ry-1.5*boxHeight, d.Width, 2*ry+2.5*boxHeight)
	return d
}
