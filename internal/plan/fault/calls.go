package fault

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/stream"
	toxics "whitewater/pkg/chaos/toxic"
)

// cutLink separates a caller from one service, while both reach all others. Often only the replies are lost.
func cutLink(e *stage.Episode) {
	link, ok := drawLink(e)
	if !ok {
		cutOff(e)
		return
	}
	p := &Partition{Groups: []selector.Selector{link.To, link.From}}
	switch e.IntN(3) {
	case 0:
		p.OneWay = chaos.OneWayPackets
	case 1:
		p.Mode = chaos.ModeRefuse
	}
	e.Start(p)
	e.Pause(0.3, 1.5)
}

// slowLink delays the requests of a caller to one service, or the replies.
func slowLink(e *stage.Episode) {
	link, ok := drawLink(e)
	if !ok {
		slowLinks(e)
		return
	}
	e.Start(&Toxic{
		Ends: link, Stream: stage.OneOf(e.Dice, stream.Upstream, stream.Downstream).String(),
		Type: toxics.Latency, Attributes: map[string]float64{"latency": milliseconds(e.Between(0.1, 1.5))},
	})
	e.Pause(0.3, 1.5)
}

// drawLink draws nodes and a service that they can call. Mostly the file shows that they do; but an address may also be in the code.
func drawLink(e *stage.Episode) (_ Ends, ok bool) {
	possible, likely := calls(e.System)
	if len(likely) > 0 && e.Chance(0.85) {
		possible = likely
	}
	if len(possible) == 0 {
		return Ends{}, false
	}
	c := stage.OneOf(e.Dice, possible...)
	if e.Among = []string{c.from}; c.from != c.to {
		return Ends{From: selector.Of(e.Bind()), To: selector.Of(c.to)}, true
	}
	one := e.Bind(c.from)
	return Ends{From: selector.Of(one), To: selector.Of("1 " + c.to + " not " + one)}, true
}

// call is a pair of services.
type call struct{ from, to string }

// calls returns the pairs of which the first can call the second, and those among them where the first names the second.
func calls(sys *system.System) (possible, likely []call) {
	kinds := sys.Kinds()
	for i, from := range sys.Roles {
		words := wordsOf(kinds[i], from)
		for j, to := range sys.Roles {
			if !from.IsExposed() || !to.IsExposed() || i == j && from.Size() == 1 || !shareNetwork(from, to) {
				continue
			}
			names := slices.Concat([]string{to.Name, to.Hostname, to.ContainerName}, to.NodeNames(), to.Aliases)
			named := i != j && (from.DependsOn[to.Name] != "" || slices.ContainsFunc(names, func(name string) bool { return slices.Contains(words, name) }))
			if len(kinds[j].Ports) == 0 && !(named && sys.Has(system.Packets)) { // on machines, a service need not declare its ports
				continue
			}
			if possible = append(possible, call{from.Name, to.Name}); named {
				likely = append(likely, call{from.Name, to.Name})
			}
		}
	}
	return possible, likely
}

// wordsOf returns the words in the command, the variables and the files of a service.
func wordsOf(own *system.System, role system.Role) []string {
	text := fmt.Sprint(own.Command, own.Files, role.Args, role.Env, role.Files)
	if len(role.Command) == 0 && !role.HasImage() { // another program hardly knows the variables of all services
		text += fmt.Sprint(own.Env)
	}
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' && r != '_' })
}

func shareNetwork(a, b system.Role) bool {
	return len(a.Networks) == 0 || len(b.Networks) == 0 || slices.ContainsFunc(a.Networks, func(one system.Attachment) bool {
		return slices.ContainsFunc(b.Networks, func(other system.Attachment) bool { return one.Name == other.Name })
	})
}
