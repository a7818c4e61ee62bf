package testcmd

import (
	"errors"
	"slices"
	"strings"

	"whitewater/internal/cluster/host"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/onetest"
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

// suiteProcess returns the command that runs a test or the suite. "common" has the variables that all test commands get.
func (c *Composer) suiteProcess(covers scope, common []string) (host.Command, error) {
	if err := c.prepareScratch(); err != nil {
		return host.Command{}, err
	}
	line, dir, inherited := c.o.Suite, c.o.SuiteDir, onetest.HostEnv()
	p := host.Command{Program: "/bin/sh", Args: []string{"-c", line}, Dir: dir, Env: []string{"PWD=" + dir, "TMPDIR=" + c.scratch.temp}}
	usual := func(name string) string { return valueIn(slices.Concat(inherited, p.Env), name) }
	if s := c.o.SuiteService; s != nil {
		line = strings.Join(s.Words, " ")
		dir = s.Dir
		inherited = nil
		p = host.Command{Program: s.Words[0], Args: s.Words[1:], Env: slices.Clone(s.Env), Main: true}
		inherited = onetest.StoredEnv(usual, func(path string) []byte { return smallFile(s.Host.File(path)) })
	}
	p.Env = append(p.Env, common...)
	chosen, selector := string(covers), c.singles.selector
	if !covers.isOneTest() {
		chosen = c.o.Tests.Only
		selector = new(c.selectorOf(c.o.Tests.Passing))
	}
	if chosen != "" && c.o.OneTest != "" {
		line = c.o.OneTest
		p.Program = "/bin/sh"
		p.Args = []string{"-c", line}
	}
	p.Env = append(p.Env, pytestEnv(usual(onetest.PytestOptions), line, dir, c.o.Dir.Path(pytestReport))...)
	p.Env = append(p.Env, playwrightEnv(usual, c.scratch.reporter, c.o.Dir.Path(runfolder.CommandsWork), c.scratch.temp)...)
	p.Env = append(p.Env, onetest.UncachedEnv(usual)...)
	if c.needsNames(covers) {
		p.Env = append(p.Env, onetest.NamingEnv(usual)...)
	}
	if chosen != "" {
		p.Env = append(p.Env, selector.Env(chosen, usual)...)
	}
	return p, nil
}

// valueIn returns the last value of a variable, which is the one that counts.
func valueIn(env []string, name string) string {
	for _, variable := range slices.Backward(env) {
		if value, is := strings.CutPrefix(variable, name+"="); is {
			return value
		}
	}
	return ""
}
