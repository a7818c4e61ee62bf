package testcmd

import (
	"os"
	"slices"
	"strings"

	"whitewater/internal/cluster/host"
)

func (o Options) hasSuite() bool { return o.Suite != "" || o.SuiteService != nil }

// suiteProcess returns the command that runs the suite once. "work" is the working folder of the test commands.
func (o Options) suiteProcess(work string) host.Command {
	s := o.SuiteService
	if s == nil {
		env := pytestEnv(os.Getenv(pytestOptions), o.Suite, o.SuiteDir, work)
		return host.Command{Program: "/bin/sh", Args: []string{"-c", o.Suite}, Dir: o.SuiteDir, Env: append(env, "PWD="+o.SuiteDir)}
	}
	options := ""
	for _, variable := range s.Env { // the last one counts
		if value, ok := strings.CutPrefix(variable, pytestOptions+"="); ok {
			options = value
		}
	}
	env := pytestEnv(options, strings.Join(s.Words, " "), s.Dir, work)
	return host.Command{Program: s.Words[0], Args: s.Words[1:], Env: slices.Concat(s.Env, env), Main: true}
}
