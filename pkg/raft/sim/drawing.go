package sim

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/raft/protocol"
)

// How a node's column looks.
const (
	runs  = '│'
	leads = '║'
	down  = ':'
)

const (
	margin       = 9  // columns for the time
	widest       = 30 // characters of a node's column
	manyBeats    = 8  // this many successive heartbeats, or more, get a summary line
	failureLines = 5
)

// drawing lays moments out on a page.
type drawing struct {
	columns []protocol.NodeID       // "" is the column of the clients
	x       map[protocol.NodeID]int // where each column begins
	width   int                     // width of each column
	sign    map[protocol.NodeID]rune
	short   bool // AE instead of AppendEntries
	stamp   string
	out     []string
}

// draw draws the moments in kept. It uses the full list, "all", to track when a node leads or is down.
func draw(all, kept []*moment, nodes []protocol.NodeID) []string {
	d := &drawing{x: map[protocol.NodeID]int{}, sign: map[protocol.NodeID]rune{}}
	d.layOut(kept, nodes)
	d.heading()
	beats, next := 0, 0
	for _, m := range all {
		beats += m.beats
		d.turn(m)
		if next == len(kept) || kept[next] != m {
			continue
		}
		next++
		if beats >= manyBeats && next > 1 {
			line := d.line()
			line.put(margin+1+d.width/4, fmt.Sprintf(" · %d heartbeats · ", beats))
			d.add(line)
		}
		beats = 0
		d.row(m)
	}
	if left := len(all) - len(kept); left == 1 {
		d.out = append(d.out, "(1 step is left out: it did not lead to the end, or it is old)")
	} else if left > 1 {
		d.out = append(d.out, fmt.Sprintf("(%d steps are left out: they did not lead to the end, or they are old)", left))
	}
	return d.out
}

// layOut chooses the columns that the moments need.
func (d *drawing) layOut(kept []*moment, nodes []protocol.NodeID) {
	used := map[protocol.NodeID]bool{}
	for _, m := range kept {
		from, to := m.ends()
		used[from], used[to] = true, true
	}
	clients := slices.ContainsFunc(kept, func(m *moment) bool { return m.isClients() })
	for _, id := range append([]protocol.NodeID{""}, nodes...) {
		if id == "" && clients || id != "" && used[id] {
			d.columns = append(d.columns, id)
		}
	}
	d.width = min(widest, (pageWidth-margin-1)/max(1, len(d.columns)))
	for i, id := range d.columns {
		d.x[id] = margin + 1 + i*d.width
		d.sign[id] = runs
	}
	for _, m := range kept { // short names everywhere or nowhere
		from, to := m.ends()
		label := m.label()
		d.short = d.short || from != to && shortNames.Replace(label) != label && max(d.x[from]-d.x[to], d.x[to]-d.x[from])-2 < length(label)
	}
}

func (m *moment) isClients() bool {
	switch m.cause.(type) {
	case Asked, Answered:
		return true
	}
	return false
}

// ends returns the columns where a moment's arrow starts and ends. They are the same if the moment has no arrow.
func (m *moment) ends() (from, to protocol.NodeID) {
	switch cause := m.cause.(type) {
	case Delivery:
		return cause.From, cause.To
	case Asked:
		return "", m.node
	case Answered:
		return m.node, ""
	}
	return m.node, m.node
}

// label returns the text on the arrow: the cause without its details.
func (m *moment) label() string {
	var label string
	switch cause := m.cause.(type) {
	case nil:
		return ""
	case Delivery:
		label = plain(cause.summary())
	default:
		label = plain(cause.String())
	}
	if m.times > 1 {
		label += fmt.Sprintf(" ×%d", m.times)
	}
	return label
}

// turn updates the character that draws a node's column when the node starts, stops or changes its role.
func (d *drawing) turn(m *moment) {
	for _, effect := range m.effects {
		switch what := effect.(type) {
		case Stopped:
			d.sign[m.node] = down
		case Started:
			d.sign[m.node] = runs
		case Changed:
			if e, ok := what.Event.(protocol.RoleChanged); ok {
				d.sign[m.node] = runs
				if e.To == protocol.Leader {
					d.sign[m.node] = leads
				}
			}
		}
	}
}

func (d *drawing) heading() {
	legend := "║ leads, │ runs, : down; ──x lost; t4 term 4; 4.7 entry 7 of term 4"
	if d.short {
		legend += "; AE AppendEntries, RV RequestVote"
	}
	d.out = append(d.out, legend)
	line := newRow()
	line.put(1, "seconds")
	for _, id := range d.columns {
		name := string(id)
		if id == "" {
			name = "clients"
		}
		line.put(d.x[id], fit(name, d.width-1))
	}
	d.add(line)
}

// row draws one moment.
func (d *drawing) row(m *moment) {
	if failure, ok := m.cause.(*Failure); ok {
		d.failure(m, failure)
		return
	}
	line := d.line()
	d.time(line, m)
	var texts []string
	for _, effect := range m.effects {
		texts = append(texts, plain(effect.String()))
	}
	effects := strings.Join(texts, ", ")
	switch from, to := m.ends(); {
	case m.node == "" && !m.isClients():
		line.fill(margin+1, margin+len(d.columns)*d.width, '~')
		line.put(margin+4, " "+fit(m.label(), pageWidth-margin-10)+" ")
	case from != to:
		if effects = d.arrow(line, m, effects); effects != "" { // no room: it gets a row of its own
			d.add(line)
			line = d.line()
		}
		fallthrough
	default:
		if effects == "" && from == to {
			effects = m.label()
		}
		x := d.x[to] + 2
		line.put(x, fit(effects, pageWidth-x))
	}
	d.add(line)
}

// arrow draws a message, and its effects beside the arrow. It returns the effects if they have no room there.
func (d *drawing) arrow(line row, m *moment, effects string) string {
	source, target := m.ends()
	from, to := d.x[source], d.x[target]
	head, low, high := '>', from+1, to-1 // both inside
	if to < from {
		head, low, high = '<', to+1, from-1
	}
	if delivery, ok := m.cause.(Delivery); ok && delivery.Lost {
		head = 'x'
	}
	label := m.label()
	if d.short {
		label = shortNames.Replace(label)
	}
	if space := high - low - length(label) - 4; to > from {
		if room := pageWidth - to - 2; length(effects) <= room {
			line.put(to+2, effects)
			effects = ""
		}
	} else if effects != "" && length(effects)+2 <= space {
		line.put(low+1, effects+" ")
		low += length(effects) + 2
		effects = ""
	}
	line.fill(low, high+1, '─')
	if to < from {
		line[low] = head
	} else {
		line[high] = head
	}
	text := fit(label, high-low-1)
	line.put(low+max(1, (high-low+1-length(text))/2), text)
	return effects
}

// failure writes the failed check below the columns.
func (d *drawing) failure(m *moment, f *Failure) {
	for i, text := range wrap("BROKEN: "+plain(f.String()), pageWidth-margin-1, failureLines) {
		line := newRow()
		if i == 0 {
			d.stamp = ""
			d.time(line, m)
		}
		line.put(margin+1, text)
		d.add(line)
	}
}

// time writes m's timestamp, unless it equals the last one written.
func (d *drawing) time(line row, m *moment) {
	if stamp := fmt.Sprintf("%8.3f", m.at.Seconds()); stamp != d.stamp {
		line.put(0, fit(stamp, margin))
		d.stamp = stamp
	}
}

// line returns a row with nothing but the columns.
func (d *drawing) line() row {
	line := newRow()
	for _, id := range d.columns {
		sign := d.sign[id]
		if id == "" {
			sign = '·'
		}
		line.put(d.x[id], string(sign))
	}
	return line
}

func (d *drawing) add(line row) { d.out = append(d.out, strings.TrimRight(string(line), " ")) }

// row is one line of the page.
type row []rune

func newRow() row { return row(strings.Repeat(" ", pageWidth)) }

// put writes a text. What is beyond the end of the row is cut.
func (r row) put(x int, text string) {
	for _, c := range text {
		if x >= 0 && x < len(r) {
			r[x] = c
		}
		x++
	}
}

// fill writes one character into a range of columns, excluding its end.
func (r row) fill(from, to int, c rune) {
	for x := max(0, from); x < min(to, len(r)); x++ {
		r[x] = c
	}
}

// shortNames replaces the names of messages where room is short.
var shortNames = strings.NewReplacer("AppendEntries", "AE", "RequestVote", "RV", "InstallSnapshot", "IS", "ConfirmLeader", "CL")

// fit shortens a text to at most "room" characters. It begins by dropping comma-separated parts from the end.
func fit(text string, room int) string {
	for length(text) > room {
		i := strings.LastIndexByte(text, ',')
		if i < 0 {
			text = shortNames.Replace(text)
			break
		}
		text = text[:i]
	}
	switch {
	case length(text) <= room:
		return text
	case room <= 0:
		return ""
	}
	return string([]rune(text)[:room-1]) + "…"
}

func length(text string) int { return len([]rune(text)) }

// plain replaces control characters, which would break a row.
func plain(text string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f || r == '\uFFFD' {
			return '?'
		}
		return r
	}, text)
}

// wrap breaks a text into lines of up to width characters. The parameter "most" limits the number of lines.
func wrap(text string, width, most int) []string {
	var lines []string
	line := ""
	for _, word := range strings.Fields(text) {
		word = fit(word, width)
		switch {
		case line == "":
			line = word
		case length(line)+1+length(word) <= width:
			line += " " + word
		default:
			lines, line = append(lines, line), word
		}
	}
	lines = append(lines, line)
	if len(lines) > most {
		lines = lines[:most]
		lines[most-1] = fit(lines[most-1]+strings.Repeat(" …", width), width)
	}
	return lines
}
