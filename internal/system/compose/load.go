package compose

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/sirupsen/logrus"
	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/secret"
	"whitewater/internal/system"
)

// Options are the user's choices.
type Options struct {
	Profiles []string // default: $COMPOSE_PROFILES
	EnvFiles []string // default: .env beside the file
	Without  []string // services that are left out
	Tests    string   // see [system.ParseWithTests]

	SuiteService string // replaces [system.Tests.SuiteService]
}

var topKey = regexp.MustCompile(`(?m)^\x{FEFF}?(services?|include):`)

// Is reports whether a text is meant as a compose file, even if its syntax is wrong.
func Is(text []byte) bool {
	var keys struct{ Services, Include yaml.Node }
	return topKey.Match(text) || len(text) <= MaxBytes && yaml.Load(text, &keys) == nil && keys.Services.Kind+keys.Include.Kind != 0
}

// reader turns one project into a system.
type reader struct {
	*types.Project
	names map[string]string // of the roles, by service
	suite string            // the service that is the suite; "": none
	used  map[string]string // the variables of the environment that the file has read

	label       string            // stands before each message: the first file
	texts       map[string][]byte // of the compose files, by path
	variables   types.Mapping     // of the environment and of envFiles
	envFiles    []string
	substituted map[variable]bool
	composed    map[string]bool // the texts of the files after substitution, except those that are one variable

	warnings, refusals remarks
}

// Load returns the system of some compose files, of which later ones override earlier ones, or that of one folder. Calls must not overlap,
// because compose-go has one logger for its warnings.
func Load(paths []string, o Options) (*system.System, error) {
	r := &reader{
		used: map[string]string{}, label: paths[0], texts: map[string][]byte{}, variables: types.NewMapping(os.Environ()),
		substituted: map[variable]bool{}, composed: map[string]bool{}, warnings: remarks{}, refusals: remarks{},
	}
	defer logrus.SetFormatter(logrus.StandardLogger().Formatter)
	logrus.SetFormatter(r.warnings)
	s, err := r.read(paths, o)
	pasted := r.findPasted()
	if err != nil {
		return nil, errors.New(r.withoutSecrets(cmp.Or(pasted, err).Error()))
	}
	if pasted != nil { // Docker accepts the file too
		s.Warnings = strings.Split(pasted.Error(), "\n")
	}
	s.LikelySuites = r.likelySuites()
	s.Environment, s.Secrets = r.used, r.secrets()
	keepNames(s)
	hider := secret.New(s.Secrets)
	for _, line := range r.warnings.lines(r.label) {
		s.Warnings = append(s.Warnings, hider.Hide(line))
	}
	return s, nil
}

func (r *reader) read(files []string, o Options) (*system.System, error) {
	if info, err := os.Stat(files[0]); err == nil && info.IsDir() && len(files) == 1 {
		if files, err = r.filesOf(files[0], o); err != nil {
			return nil, fmt.Errorf("%s: %w", r.label, err)
		}
	} else if len(files) == 1 {
		r.warnOfOverride(files[0])
	}
	r.label = files[0]
	if err := r.load(files, o); err != nil {
		if typos := r.findTypos(); typos != nil {
			return nil, typos
		}
		return nil, r.afterWarnings(r.label + ": " + err.Error())
	}
	described, err := r.describe(r.source(r.label))
	if err != nil {
		return nil, err
	}
	if len(r.refusals) > 0 {
		return nil, errors.New(strings.Join(r.refusals.lines(r.label), "\n"))
	}
	s, err := system.FromCompose(r.label, described, o.Tests)
	if err != nil {
		return nil, r.afterWarnings(err.Error())
	}
	return s, nil
}

func (r *reader) source(file string) *yaml.Node {
	var root yaml.Node
	_ = yaml.Load(r.texts[file], &root) // with several documents, mistakes have no line
	return &root
}

func (r *reader) afterWarnings(text string) error {
	return errors.New(strings.Join(append(r.warnings.lines(r.label), text), "\n"))
}

// load reads the project, without the services that would have no container.
func (r *reader) load(files []string, o Options) error {
	r.use("COMPOSE_PROFILES")
	r.use("COMPOSE_PROJECT_NAME")
	folder := filepath.Dir(files[0])
	if err := r.readVariables(folder, o.EnvFiles); err != nil {
		return err
	}
	for _, file := range files {
		if err := r.survey(file, folder, r.variables); err != nil {
			return err
		}
	}
	var others []loader.UnsupportedAttribute
	options, err := cli.NewProjectOptions(files,
		cli.WithEnv(r.variables.Values()), cli.WithDefaultProfiles(o.Profiles...), cli.WithoutEnvironmentResolution, cli.WithoutLabelsResolution,
		cli.WithLoadOptions(
			loader.WithSupportedAttributes(honoured(), func(all []loader.UnsupportedAttribute) { others = all }),
			func(l *loader.Options) {
				if l.Interpolate != nil { // nil while the files are only read
					l.Interpolate.Substitute = r.substitute
				}
			},
		))
	if err != nil {
		return err
	}
	options.WithListeners(r.checkIncluded)
	if r.Project, err = options.LoadProject(context.Background()); err != nil {
		return err
	}
	if err := r.chooseSuite(o); err != nil {
		return err
	}
	if err := r.chooseServices(o); err != nil {
		return err
	}
	r.Project = r.WithoutUnnecessaryResources()
	r.reportOthers(others)
	return r.readEnvFiles()
}

// chooseServices keeps the services that start.
func (r *reader) chooseServices(o Options) error {
	profiles := slices.Sorted(slices.Values(r.AllServices().GetProfiles()))
	for _, name := range o.Profiles {
		if name != "*" && !slices.Contains(profiles, name) {
			return fmt.Errorf("--profile %s: no service has it: choose from %q", name, profiles)
		}
	}
	for _, name := range o.Without {
		if _, known := r.AllServices()[name]; !known {
			return fmt.Errorf("--without %s: there is no such service: choose from %s", name, strings.Join(r.ServiceNames(), ", "))
		}
	}
	nodes := 0
	for name, s := range r.Services {
		if s.GetScale() < 1 || slices.Contains(o.Without, name) {
			delete(r.Services, name)
			continue
		}
		nodes += min(s.GetScale(), system.MachineLimit+1)
		for _, other := range o.Without {
			if s.DependsOn[other].Required {
				r.warnings.add("starts without "+other+", on which it depends", name)
			}
		}
	}
	if len(r.Services) == 0 {
		return fmt.Errorf("no service would start: add one, or choose a --profile from %q", profiles)
	} else if nodes > system.MachineLimit {
		return fmt.Errorf("the services have more than %d containers: lower their replicas, or leave some out with --without", system.MachineLimit)
	}
	return nil
}

var topExtension = regexp.MustCompile(`(?m)^` + extension + `:`)

// checkIncluded is a [loader.Listener]. It warns of the extension at the top of an included file, which compose-go drops.
func (r *reader) checkIncluded(_ string, about map[string]any) {
	files, _ := about["path"].(types.StringList)
	for _, file := range files {
		file = within(fmt.Sprint(about["workingdir"]), file)
		if text, err := os.ReadFile(file); err == nil && topExtension.Match(text) {
			r.ignore("", extension+" at the top of the included "+filepath.Base(file))
		}
	}
}

// dotted matches an escaped dollar sign, or a placeholder that cannot be a variable.
var dotted = regexp.MustCompile(`\$\$|\$\{\w+(\.\w+)+\}`)

// substitute replaces the variables in a text, and keeps a placeholder such as ${listen.client}.
func (r *reader) substitute(text string, values template.Mapping) (string, error) {
	last := ""
	result, err := template.Substitute(dotted.ReplaceAllStringFunc(text, func(found string) string {
		if found == "$$" {
			return found
		}
		r.warnings.add(fmt.Sprintf("Docker would refuse %s: write $%[1]s", found), "")
		return "$" + found
	}), func(name string) (string, bool) {
		r.use(name)
		value, isSet := values(name)
		last, r.substituted[variable{name, value}] = value, true
		return value, isSet
	})
	if _, value, _ := strings.Cut(result, "="); last == "" || result != last && value != last {
		r.composed[result] = true
	}
	return result, err
}

// use notes a variable if it comes from the environment, and a new shell would lack it.
func (r *reader) use(name string) {
	if value, ok := os.LookupEnv(name); ok && !slices.Contains([]string{"HOME", "PWD", "PATH", "USER"}, name) {
		r.used[name] = value
	}
}
