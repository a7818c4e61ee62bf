package launch

import (
	"cmp"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver/registry"
	"whitewater/internal/plan"
	"whitewater/internal/system"
	"whitewater/internal/workload"
)

// Variant is another build or setting of a system.
type Variant struct {
	Program  string
	Args     []string
	Services []string // that get Program and Args; default: see system.Setting.Roles
	Client   []string
	Promises []string
	MustFail []string
	Workload string
	Tests    string   // a folder with test commands
	Suite    string   // see system.Tests.Suite
	OneTest  string   // see system.Tests.OneTest
	Load     []string // archives and OCI folders with images
	Profiles []string // of a compose file
	EnvFiles []string // with the variables of a compose file
	Files    []string // compose files, in place of the argument that names the system
	Without  []string // services of a compose file that do not start

	SuiteService   string        // of a compose file; see system.Tests.SuiteService
	LongestTimeout time.Duration // 0: that of the system file
}

// Apply checks the variant, and changes the system.
func (v Variant) Apply(sys *system.System) error {
	if err := v.changeCommands(sys); err != nil {
		return err
	}
	if tests, err := v.testsFolder(); err != nil {
		return err
	} else if tests != "" {
		sys.UseTests(tests)
	}
	if v.Suite != "" { // the line of the file is for another suite
		sys.Tests.OneTest = ""
	}
	sys.Tests.Suite = cmp.Or(v.Suite, sys.Tests.Suite)
	sys.Tests.OneTest = cmp.Or(v.OneTest, sys.Tests.OneTest)
	if sys.Tests.OneTest != "" && !system.HasSuite(sys) {
		return shell.Usage("--one-test runs one test of a suite: add --suite or --suite-service")
	}
	if v.LongestTimeout < 0 || v.LongestTimeout > system.MostLongestTimeout {
		return shell.Usage("--longest-timeout %v: write a time up to %v, such as 1h", v.LongestTimeout, system.MostLongestTimeout)
	}
	sys.LongestTimeout = cmp.Or(yamlfile.Duration(v.LongestTimeout), sys.LongestTimeout)
	for _, setting := range v.Client {
		var err error
		if sys.Client, err = sys.Client.With(setting); err != nil {
			return shell.Usage("--client %s: %w", setting, err)
		}
	}
	for _, check := range v.MustFail {
		if !slices.Contains(plan.FailingChecks(), check) {
			return shell.Usage("--must-fail: unknown check %q: choose from %s", check, strings.Join(plan.FailingChecks(), ", "))
		}
	}
	if len(v.Promises) > 0 {
		sys.Promises = v.Promises
	}
	if v.Workload != "" && !sys.Has(system.Clients) {
		return shell.Usage("--workload is for the built-in clients, and %s has only test commands: leave it out", sys.Name)
	} else if v.Workload != "" {
		if _, err := workload.Choose(v.workload(), sys.Client.Kinds()); err != nil {
			return shell.Usage("--workload with %s: %w", sys.Name, err)
		}
	}
	return CheckPromises(v.Promises)
}

// changeCommands applies Program and Args.
func (v Variant) changeCommands(sys *system.System) error {
	if v.Program == "" && len(v.Args) == 0 {
		if len(v.Services) > 0 {
			return shell.Usage("--service says which service gets --arg and --program: add one of these")
		}
		return nil
	}
	var args []string
	for _, arg := range v.Args {
		args = append(args, strings.ReplaceAll(arg, "${", "$${")) // escaped, so that it is not read as a placeholder
	}
	names, err := system.Setting{Args: args, Service: v.Services}.Roles(sys)
	switch {
	case err != nil:
		return shell.Usage("--arg, --program and --service: %w", err)
	case len(names) == 0 && len(sys.Command) == 0:
		return shell.Usage("--program and --arg change the command at the top of the file, and %s has none: write the image's command there", sys.Name)
	case len(names) == 0:
		sys.Command = append(sys.Command, args...)
		return v.replaceProgram(sys.Name, sys.Command, sys.HasImage())
	}
	for i, role := range sys.Roles {
		if slices.Contains(names, role.Name) {
			sys.Roles[i].Args = slices.Concat(role.Args, args)
			err = cmp.Or(err, v.replaceProgram(role.Name, role.Command, sys.HasImage() || role.HasImage()))
		}
	}
	return err
}

// replaceProgram puts Program into the command of a system or a service.
func (v Variant) replaceProgram(name string, command []string, inImage bool) error {
	switch {
	case v.Program == "":
		return nil
	case inImage:
		return shell.Usage("--program: the nodes of %s run in an image: name another image in the file, or bring one with --load", name)
	case len(command) == 0:
		return shell.Usage("--program: %s shares the command at the top of the file: leave out --service", name)
	}
	path, err := exec.LookPath(v.Program)
	if err != nil {
		return shell.Usage("--program: %w", err)
	}
	command[0], err = filepath.Abs(path)
	return err
}

// CheckPromises checks the names that --promises gives.
func CheckPromises(names []string) error {
	if err := workload.CheckPromises(names); err != nil {
		return shell.Usage("--promises: %w", err)
	}
	return nil
}

func (v Variant) workload() string {
	if v.Workload == registry.MaelstromWorkload("kv") { // every system has always accepted this name
		return "kv"
	}
	return v.Workload
}

// change returns a scenario as it runs with the variant.
func (v Variant) change(s plan.Plan) *plan.Plan {
	s.Load.Workload = cmp.Or(v.workload(), s.Load.Workload)
	if len(v.MustFail) > 0 {
		s.ExpectFail = &plan.ExpectFail{Checks: v.MustFail}
	}
	return &s
}

// flags returns the flags as the user types them.
func (v Variant) flags() string {
	var text strings.Builder
	if v.Program != "" {
		text.WriteString(" --program " + shell.Quote(v.Program))
	}
	for _, arg := range v.Args {
		text.WriteString(" --arg " + shell.Quote(arg))
	}
	for _, name := range v.Services {
		text.WriteString(" --service " + shell.Quote(name))
	}
	for _, file := range v.Load {
		text.WriteString(" --load " + shell.Quote(file))
	}
	for _, name := range v.Profiles {
		text.WriteString(" --profile " + shell.Quote(name))
	}
	for _, name := range v.Without {
		text.WriteString(" --without " + shell.Quote(name))
	}
	for _, file := range v.EnvFiles {
		text.WriteString(" --env-file " + shell.Quote(file))
	}
	for _, setting := range v.Client {
		text.WriteString(" --client " + shell.Quote(setting))
	}
	if len(v.Promises) > 0 {
		text.WriteString(" --promises " + shell.Quote(strings.Join(v.Promises, ",")))
	}
	if v.Workload != "" {
		text.WriteString(" --workload " + shell.Quote(v.Workload))
	}
	if v.LongestTimeout != 0 {
		text.WriteString(" --longest-timeout " + v.LongestTimeout.String())
	}
	if v.Suite != "" {
		text.WriteString(" --suite " + shell.Quote(v.Suite))
	}
	if v.OneTest != "" {
		text.WriteString(" --one-test " + shell.Quote(v.OneTest))
	}
	if v.SuiteService != "" {
		text.WriteString(" --suite-service " + shell.Quote(v.SuiteService))
	}
	if v.Tests != "" {
		text.WriteString(" --tests " + shell.Quote(v.Tests))
	}
	if len(v.MustFail) > 0 {
		text.WriteString(" --must-fail " + strings.Join(v.MustFail, ","))
	}
	return text.String()
}
