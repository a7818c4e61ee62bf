package compose

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/secret"
	"whitewater/internal/system"
)

// maxSecretFile is the size up to which the text of a file under secrets is hidden. A larger one is data, not a password or a key.
const maxSecretFile = 64 << 10

// variable is a name with one of its values. Included files and services may give it others.
type variable struct{ name, value string }

// secrets returns what must be hidden of the values that the project has read so far. See [system.System.Secrets].
func (r *reader) secrets() map[string]string {
	origins := map[string]string{} // by value
	note := func(origin string, values []string) {
		for _, value := range values {
			origins[value] = origin
		}
	}
	for v := range r.substituted {
		note(v.name, secret.Of(v.name, v.value))
	}
	if r.Project != nil {
		r.secretsOfServices(note)
	}
	all := map[string]string{}
	for _, value := range slices.Sorted(maps.Keys(origins)) {
		if !r.isPublic(value) {
			all[fmt.Sprint(origins[value], " ", len(all))] = value
		}
	}
	return all
}

func (r *reader) secretsOfServices(note func(origin string, values []string)) {
	for _, s := range r.Services {
		all := []map[string]string{s.Environment.ToMapping()}
		if s.Build != nil {
			all = append(all, s.Build.Args.ToMapping())
		}
		for _, values := range all {
			for name, value := range values {
				if !r.composed[value] && !r.composed[name+"="+value] {
					note(name, secret.Of(name, value))
				}
			}
		}
	}
	for name, s := range r.Secrets {
		text := []byte(s.Content)
		if info, err := os.Stat(s.File); err == nil && info.Mode().IsRegular() && info.Size() <= maxSecretFile {
			text, _ = os.ReadFile(s.File) // the start reports the error
		}
		note(name, secret.In(string(text)))
	}
	for _, c := range r.Configs {
		if c.Environment != "" {
			note(c.Environment, secret.Of(c.Environment, c.Content))
		}
	}
}

// isPublic reports whether a value is no secret although it looks like one: the compose files show it, or it names a file or an image.
func (r *reader) isPublic(value string) bool {
	for _, text := range r.texts {
		if bytes.Contains(text, []byte(value)) {
			return true
		}
	}
	if namesFile(value) {
		return true
	}
	if r.Project == nil {
		return false
	}
	for _, s := range r.Services {
		if strings.Contains(s.Image, value) {
			return true
		}
	}
	return value == r.Name
}

func namesFile(value string) bool {
	_, err := os.Stat(value)
	return err == nil && strings.Contains(value, "/")
}

// keepNames drops the secrets that name a node, a promise or a series of a metric. The judge must find these in a run's records.
func keepNames(s *system.System) {
	names := slices.Concat(system.NodeNames(s, s.Nodes), s.Promises)
	rules := slices.Concat(s.Prometheus.Always, s.Prometheus.AfterRecovery)
	for _, role := range s.Roles {
		rules = slices.Concat(rules, role.Prometheus.Always, role.Prometheus.AfterRecovery)
	}
	for _, rule := range rules {
		names = append(names, rule.Metric)
	}
	text := strings.Join(names, "\n")
	maps.DeleteFunc(s.Secrets, func(origin, value string) bool {
		return secret.New(map[string]string{origin: value}).Hide(text) != text
	})
}

// quotedLine matches where compose-go quotes a line of variables that it cannot read.
var quotedLine = regexp.MustCompile(`(unterminated quoted value|in variable name) .*`)

func (r *reader) withoutSecrets(message string) string {
	return secret.New(r.secrets()).Hide(quotedLine.ReplaceAllString(message, "$1"))
}
