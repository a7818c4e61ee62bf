package compose

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/base/secret"
	"whitewater/internal/system"
)

// AddSecretsOfTests adds the secrets that tests on the host can read although no service uses them: those of the shell, of "envFiles", and
// of .env in the working directory and beside the system's file.
func AddSecretsOfTests(s *system.System, envFiles []string) error {
	text, err := s.Marshal()
	if err != nil {
		return err
	}
	public := secret.New(s.Secrets).Hide(string(text)) // a token may be a part of a service's secret
	if s.Secrets == nil {
		s.Secrets = map[string]string{}
	}
	note := func(name string, values []string) {
		for _, value := range values {
			if !strings.Contains(public, value) && !namesFile(value) {
				s.Secrets[fmt.Sprint(name, " of the tests ", len(s.Secrets))] = value
			}
		}
	}
	shell := types.NewMapping(os.Environ())
	for name, value := range shell {
		if strings.Contains(linesOfSuite(s), "$"+name) || strings.Contains(linesOfSuite(s), "${"+name) {
			note(name, secret.Of(name, value))
		} else {
			note(name, secret.OfInherited(name, value))
		}
	}
	for _, file := range slices.Concat([]string{".env", s.HostPath(".env")}, envFiles) {
		info, err := os.Stat(file)
		if err != nil || !info.Mode().IsRegular() || info.Size() > MaxBytes {
			continue
		}
		values, err := readEnv(shell, []string{file})
		if err != nil { // its text may quote a secret
			s.Warnings = append(s.Warnings, file+" cannot be read to its end, so reports may show its secrets: write each line as NAME=value")
		}
		for name, value := range values {
			note(name, secret.Of(name, value))
		}
	}
	keepNames(s)
	warnOfSecretsInSuite(s, shell)
	return nil
}

// warnOfSecretsInSuite names the variables whose secrets stay visible, because the user's shell has put them into the line of the suite.
func warnOfSecretsInSuite(s *system.System, shell types.Mapping) {
	const shortest = 10 // a password such as "postgres" may be there by chance
	line := secret.New(s.Secrets).Hide(linesOfSuite(s))
	isShown := func(value string) bool {
		return len(value) >= shortest && strings.Contains(line, value) && !namesFile(value)
	}
	for _, name := range slices.Sorted(maps.Keys(shell)) {
		if slices.ContainsFunc(secret.OfInherited(name, shell[name]), isShown) {
			s.Warnings = append(s.Warnings, "the line of the suite has the value of "+name+", so reports show it: write $"+name+", and put the line in single quotes")
		}
	}
}

func linesOfSuite(s *system.System) string { return s.Tests.Suite + "\n" + s.Tests.OneTest }
