package testcmd

import (
	"errors"
	"os"
	"slices"
	"strings"

	"whitewater/internal/cluster/host"
)

func (o Options) hasSuite() bool { return o.Suite != "" || o.SuiteService != nil }

// renewed returns the host of a service, with a new container. If none can be made, the next start says why.
func renewed(service *host.Job) host.Host {
	if err := service.Renew(); err != nil {
		return brokenHost{service.Host, err}
	}
	return service.Host
}

// brokenHost can start nothing.
type brokenHost struct {
	host.Host
	why error
}

// Start hides the kind of the error, which says nothing about the command.
func (h brokenHost) Start(host.Command) (host.Process, error) { return nil, errors.New(h.why.Error()) }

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
