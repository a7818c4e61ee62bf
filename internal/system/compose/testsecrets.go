package compose

import (
	"bytes"
	"fmt"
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
	public, err := s.Marshal() // its own secrets are known already
	if err != nil {
		return err
	}
	if s.Secrets == nil {
		s.Secrets = map[string]string{}
	}
	note := func(name string, values []string) {
		for _, value := range values {
			if !bytes.Contains(public, []byte(value)) && !namesFile(value) {
				s.Secrets[fmt.Sprint(name, " of the tests ", len(s.Secrets))] = value
			}
		}
	}
	shell := types.NewMapping(os.Environ())
	for name, value := range shell {
		if strings.Contains(s.Tests.Suite, "$"+name) || strings.Contains(s.Tests.Suite, "${"+name) {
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
	return nil
}
