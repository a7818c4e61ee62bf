package system

import (
	"cmp"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// Tests are the user's own load and checks: a folder of executables whose names say when they run. A file can write the folder alone.
type Tests struct {
	Folder string            `yaml:"folder"` // relative to the system file
	Env    map[string]string `yaml:"env"`    // further variables of the commands; placeholders refer to the first node
	// Services run the commands that they have in /opt/antithesis/test/v1. Default without Folder: all that have any.
	Services yamlfile.Words `yaml:"services"`
	// Parallel is the most drivers that run at the same time. Default 4.
	Parallel int `yaml:"parallel"`
	// Timeout is how long a command may run while no fault is planned. Default: three times the system's recovery.
	Timeout yamlfile.Duration `yaml:"timeout"`
	// AwaitSetup holds back all commands and faults until a node has reported antithesis_setup as complete.
	AwaitSetup bool `yaml:"await_setup"`
	// Alone turns the built-in clients off, in a file that needs the key client for other reasons.
	Alone bool `yaml:"alone"`
	// Destructive means that a last check may destroy data, so that a run has only one eventually_ or finally_ command.
	Destructive bool `yaml:"destructive"`
	// Suite is a line for the shell that runs existing tests. It must pass before and after the faults, and is the load during them.
	Suite string `yaml:"suite"`
	// SuiteService names the service whose command is the suite. With Suite, that line runs in this service.
	SuiteService string `yaml:"suite_service"`
	// OneTest is a line for the shell that runs only the test $WHITEWATER_TEST of the suite.
	OneTest string `yaml:"one_test"`
}

const (
	usualParallel = 4
	maxParallel   = 64
)

// UnmarshalYAML implements yaml.Unmarshaler.
func (t *Tests) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind == yaml.ScalarNode {
		return n.Load(&t.Folder)
	}
	type plain Tests
	return n.Load((*plain)(t), yaml.WithUniqueKeys(false))
}

// Drivers returns the most drivers that run at the same time.
func (t Tests) Drivers() int { return cmp.Or(t.Parallel, usualParallel) }

// TestsFolder returns the absolute path of the folder with the test commands; "" if the system has none.
func (s *System) TestsFolder() string {
	folder := s.Here(s.Tests.Folder)
	if folder == "" || filepath.IsAbs(folder) {
		return folder
	}
	return filepath.Join(s.folder, folder)
}

// UseTests replaces the folder with the test commands. The path must be absolute.
func (s *System) UseTests(folder string) { s.Tests.Folder = strings.ReplaceAll(folder, "${", "$${") }

// TestsTimeout returns how long a test command may run while no fault is planned.
func (s *System) TestsTimeout() time.Duration { return s.Tests.Timeout.Or(3 * s.Patience()) }

// hasClients reports whether the built-in clients run.
func (s *System) hasClients() bool {
	if s.Client.Driver == "" {
		return !s.hasTests() && !s.Compose
	}
	return !s.hasTests() || !s.Tests.Alone
}

func (s *System) hasTests() bool {
	return s.Tests.Folder != "" || HasSuite(s) || len(s.Tests.Services) > 0
}

// OnlyHealth says what a pass means for a system that has the ability [NoLoad].
const OnlyHealth = "without tests, checked only that nothing crashes and that every service becomes healthy again"

var variableName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*$`)

// validateLoad checks the keys client and tests, of which a system file needs at least one.
func validateLoad(s *System, file yamlfile.Value) {
	v := file.At("tests")
	if !file.At("client").Given() && !s.hasTests() && !v.Given() && !s.Compose {
		file.At("client").Wrong("missing: the system needs a load; name a built-in driver here, or bring your own with --suite, --tests or the key tests")
	}
	if file.At("client").Given() {
		s.Client.Validate(file.At("client"))
	}
	if !v.Given() {
		return
	}
	validateSuiteService(s, v.At("suite_service"))
	for _, name := range s.Tests.Services {
		if role := s.Roles.Named(name); role.Name == "" || role.Once || !s.Roles.areServices() || !s.containerOf(role).HasImage() {
			v.At("services").Unresolved("%q: name a service that has an image, and keeps running", name)
		}
	}
	if !s.hasTests() && !s.Compose {
		v.Wrong("missing: name the folder with the test commands, as in tests: tests, or tests: {folder: tests}")
	}
	v.Placeholders(s.Tests.Folder, []string{valueHere})
	v.At("parallel").Between(s.Tests.Parallel, 0, maxParallel)
	validateEnv(s, v.At("env"), s.Tests.Env)
	for name, text := range s.Tests.Env {
		if s.Roles.areServices() && s.Nodes <= MachineLimit && s.Nodes == len(s.Roles.nodeNames()) {
			s.tryValues(0, func(node int, port string) {
				v.At("env", name).Unresolved("%s has no port %s: name the service that has it, as in ${db.addr.%[2]s}", s.Roles.Of(node).Name, port)
			}).replace(text)
		}
		if !variableName.MatchString(name) {
			v.At("env", name).Wrong("%q: use letters, digits and _ for the name of a variable", name)
		}
	}
}

// TestsEnv returns the variables, as NAME=value, with which test commands find the nodes of a cluster, and then those of the file.
func (s *System) TestsEnv(c Cluster) []string {
	lists := map[string][]string{}
	add := func(value string, name ...string) {
		words := slices.DeleteFunc(append([]string{"whitewater"}, name...), func(w string) bool { return w == "" })
		key := strings.ToUpper(strings.ReplaceAll(strings.Join(words, "_"), "-", "_"))
		lists[key] = append(lists[key], value)
	}
	for i, node := range c.Nodes {
		groups := []string{node.Name} // a variable lists the values of all nodes in its group; "" is the whole cluster
		if role := s.Roles.Of(i).Name; slices.Contains(c.Members, node.Name) {
			groups = slices.Compact(append(groups, role, ""))
		}
		for _, group := range groups {
			add(node.Name, group, "nodes")
			add(cmp.Or(node.Host, "127.0.0.1"), group, valueHost)
			for port, address := range node.Listen {
				_, number, _ := net.SplitHostPort(address) // the host has made it
				add(address, group, valueAddr, port)
				add(number, group, valuePort, port)
			}
		}
	}
	env := map[string]string{}
	for name, list := range lists {
		env[name] = strings.Join(list, ",")
	}
	return append(Variables(env), Variables(values{system: s, cluster: c}.merge(s.Tests.Env))...)
}
