package scenario

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/stream"
	toxics "whitewater/pkg/chaos/toxic"
	"whitewater/pkg/harness/yamlfile"
)

// toxic adds a toxic to links. It acts on bytes.
type toxic struct {
	linkFault
	ends       `yaml:",inline"`
	Of         Selector         `yaml:"of"` // instead of `from` and `to`: every link from or to these nodes
	Type       string           `yaml:"type"`
	Attributes map[string]int64 `yaml:"attributes"`
	Stream     string           `yaml:"stream"` // upstream (requests) or downstream (replies); default both
}

func (t *toxic) validate(v value, _ *Step) {
	t.ends.validate(v)
	v.at("of").optionalNodes(t.Of)
	if t.Of.given() && (t.From.given() || t.To.given()) {
		v.at("of").Wrong("cannot be combined with `from` or `to`: it already selects the links in both directions")
	}
	if !slices.Contains(toxics.Types(), t.Type) {
		yamlfile.OneOf(v.at("type").Value, "toxic", t.Type, toxics.Types())
		return
	}
	changes, err := t.on([]string{"x"}, "x", 0)
	if err == nil {
		err = changes[0].Validate()
	}
	v.rejected(err)
}

func (t *toxic) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	return r.doOnLinks(ctx, st, t)
}

func (t *toxic) changes(ctx context.Context, r *run, st *Step, name string, lasts Duration) (chaos.Changes, error) {
	links, err := t.links(ctx, r, st)
	if err != nil {
		return nil, err
	}
	return t.on(links, name, lasts)
}

// links returns the names of the links that get the toxic.
func (t *toxic) links(ctx context.Context, r *run, st *Step) ([]string, error) {
	from, to, err := t.resolve(ctx, r, st)
	if err != nil {
		return nil, err
	}
	switch {
	case slices.Equal(from, []string{targetSource}) && slices.Equal(to, []string{targetTarget}):
		return []string{wordLink}, nil
	case slices.Equal(from, []string{targetTarget}) && slices.Equal(to, []string{targetSource}):
		return []string{wordReverse}, nil
	}
	var of []string
	if t.Of.given() {
		if of, err = r.pick(ctx, st, t.Of, anyNode); err != nil {
			return nil, err
		}
	}
	var names []string
	for _, l := range r.cluster.Links() {
		if selects(chaos.Between(from, to), l) && (of == nil || slices.Contains(of, l.From) || slices.Contains(of, l.To)) {
			names = append(names, l.Name())
		}
	}
	if len(names) == 0 {
		return nil, errors.New("no link leads from one of these nodes to another one")
	}
	return names, nil
}

// on returns the changes at the proxy: a toxic for each stream of each link.
func (t *toxic) on(links []string, name string, lasts Duration) (chaos.Changes, error) {
	attributes, err := json.Marshal(t.Attributes)
	if err != nil {
		return nil, fmt.Errorf("attributes: %w", err)
	}
	streams := []string{t.Stream}
	if t.Stream == "" {
		streams = []string{stream.Upstream.String(), stream.Downstream.String()}
	}
	var changes chaos.Changes
	for _, link := range links {
		for _, stream := range streams {
			changes = append(changes, chaos.AddToxic{Link: link, Toxic: chaos.Toxic{
				Name: name + "_" + stream, Type: t.Type, Stream: stream, Attributes: attributes, DurationMS: int64(milliseconds(lasts)),
			}})
		}
	}
	return changes, nil
}
