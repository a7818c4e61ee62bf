package step

import (
	"context"
	"time"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// Skip lets time pass for all programs, and skips the idle part of it.
type Skip struct {
	For    yamlfile.Duration `yaml:"for"`
	Stride yamlfile.Duration `yaml:"stride"` // the shortest jump
}

// SkipFor returns a skip that merges ticks if it is long.
func SkipFor(length time.Duration) *Skip {
	const longestExact, stride = 10 * time.Minute, 100 * time.Millisecond
	if length > longestExact {
		return &Skip{For: yamlfile.Duration(length), Stride: yamlfile.Duration(stride)}
	}
	return &Skip{For: yamlfile.Duration(length)}
}

// UnmarshalYAML implements yaml.Unmarshaler. The value is a duration, or a mapping with one.
func (k *Skip) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind != yaml.MappingNode {
		return k.For.UnmarshalYAML(n)
	}
	type keys Skip
	return n.Load((*keys)(k))
}

// MarshalYAML implements yaml.Marshaler.
func (k Skip) MarshalYAML() (any, error) {
	if k.Stride != 0 {
		return yamlfile.Mapping(yamlfile.Fields(k)...)
	}
	return k.For.MarshalYAML()
}

func (*Skip) Key() string { return "skip" }
func (*Skip) Does() string {
	return "lets a [long time pass](../guides/skip-time.md) in seconds, while the load rests"
}
func (*Skip) Needs() []system.Ability    { return nil }
func (*Skip) Prepare(o *cluster.Options) { o.Skips = true }

func (k *Skip) Validate(v stage.Value) {
	if most := 2 * system.MostLongestTimeout; k.For == 0 || time.Duration(k.For) > most {
		v.Wrong("write a time up to %v, as in `skip: 1h` or `skip: {for: 1h, stride: 100ms}`", most)
	} else if k.Stride > k.For {
		v.Wrong("the stride is longer than the skip: keep it far below the shortest timeout, as in `stride: 100ms`")
	}
}

func (k *Skip) Do(ctx context.Context, s *stage.Stage, _ stage.Step) ([]string, error) {
	return nil, s.Skip(ctx, time.Duration(k.For), record.Skip{Stride: time.Duration(k.Stride)})
}
