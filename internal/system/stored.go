package system

import (
	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// Marshal returns the system as a file, with every change that code has made to it.
func (s *System) Marshal() ([]byte, error) { return yamlfile.Write(WithSuiteNode(s)) }

// Unmarshal reads what [System.Marshal] wrote. Unlike [Parse], it does not check that nodes could be started from it.
func Unmarshal(text []byte) (*System, error) {
	s := &System{}
	err := yaml.Load(text, s)
	s.takeOutSuite()
	return s, err
}

// SetHere sets the folder that ${here} stands for, which [System.Marshal] leaves out.
func (s *System) SetHere(folder string) { s.folder = folder }
