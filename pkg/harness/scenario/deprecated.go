package scenario

import (
	"strings"

	"whitewater/pkg/harness/yamlfile"
)

// Deprecated: Use [yamlfile.Error].
type FileError = yamlfile.Error

// Deprecated: Use [yamlfile.Problem].
type Problem = yamlfile.Problem

// withFault fills the deprecated field Fault.
func (p Progress) withFault() Progress {
	var active []string
	for _, f := range p.Faults {
		if f.To == 0 {
			active = append(active, f.Name)
		}
	}
	p.Fault = strings.Join(active, " ")
	return p
}
