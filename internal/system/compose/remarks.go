package compose

import (
	"maps"
	"slices"
	"strings"

	"github.com/sirupsen/logrus"
)

// remarks has sentences for the user, each with the services or other parts of the file that it is about.
type remarks map[string][]string

// add notes a sentence. "about" is "" for the whole file.
func (r remarks) add(text, about string) {
	if !slices.Contains(r[text], about) {
		r[text] = append(r[text], about)
	}
}

// Format implements [logrus.Formatter]. It keeps a warning of compose-go instead of printing it.
func (r remarks) Format(e *logrus.Entry) ([]byte, error) {
	r.add(e.Message, "")
	return nil, nil
}

func (r remarks) lines(file string) (all []string) {
	for _, text := range slices.Sorted(maps.Keys(r)) {
		if about := strings.Join(slices.Sorted(slices.Values(r[text])), ", "); about != "" {
			text = about + ": " + text
		}
		all = append(all, file+": "+text)
	}
	return all
}
