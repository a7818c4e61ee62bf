package plan

import (
	"whitewater/internal/stage"
	"whitewater/pkg/harness/yamlfile"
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
func (s *Plan) Marshal() ([]byte, error) { return yamlfile.Write(s) }

// Checked returns a plan that was built or changed in code as if it had been read from its file, or the mistakes in that file.
func (s *Plan) Checked() (*Plan, error) {
	text, err := s.Marshal()
	if err != nil {
		return nil, err
	}
	return Parse(s.Name+".yaml", text)
}
