package plan

import (
	"bytes"
	"slices"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan/stage"
)

// Parse reads a scenario file. If it contains mistakes, the error is a [*yamlfile.Error] with all of them.
func Parse(name string, text []byte) (*Plan, error) {
	s := &Plan{source: text}
	err := yamlfile.Parse(name, text, s, func(at yamlfile.Value) {
		v := stage.Value{Value: at, File: &stage.File{Steps: map[string]stage.Action{}}}
		s.validate(v)
		s.upgrade(v)
	})
	if err != nil {
		return nil, err
	}
	return s, nil
}

// Marshal returns the plan as a scenario file.
func (s *Plan) Marshal() ([]byte, error) {
	text, err := yamlfile.Write(s)
	if err != nil {
		return nil, err
	}
	// If steps were added or removed, default names would move to other steps. So they are written out if the text mentions one.
	position, used := 0, false
	Walk(s.Timeline, func(st *Step) {
		position++
		used = used || st.numbered != "" && st.numbered != st.defaultName(position) && bytes.Contains(text, []byte(st.numbered))
	})
	if !used {
		return text, nil
	}
	named := *s
	named.Timeline = withFixedNames(s.Timeline)
	return yamlfile.Write(&named)
}

// withFixedNames returns a copy of steps whose names and seeds no longer depend on their positions.
func withFixedNames(steps []Step) []Step {
	steps = slices.Clone(steps)
	for i := range steps {
		st := &steps[i]
		st.ID, st.numbered = st.Seed(), ""
		if r := st.Repeat; r != nil {
			st.Repeat = r.with(withFixedNames(r.Steps))
		}
	}
	return steps
}

// Checked returns a plan that was built or changed in code as if it had been read from its file, or the mistakes in that file.
func (s *Plan) Checked() (*Plan, error) {
	text, err := s.Marshal()
	if err != nil {
		return nil, err
	}
	return Parse(s.Name+".yaml", text)
}
