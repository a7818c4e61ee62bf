package compose

import (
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

	"whitewater/pkg/harness/system"
)

// maxBytes is the maximum size of a compose file.
const maxBytes = 1 << 20

// Options are the user's choices.
type Options struct {
	Profiles []string // default: $COMPOSE_PROFILES
	EnvFiles []string // default: .env beside the file
	Tests    string   // see [system.ParseWithTests]
}

var topKey = regexp.MustCompile(`(?m)^\x{FEFF}?(services?|include):`)

// Is reports whether a text is meant as a compose file, even if its syntax is wrong.
func Is(text []byte) bool {
	var keys struct{ Services, Include yaml.Node }
	return topKey.Match(text) || len(text) <= maxBytes && yaml.Load(text, &keys) == nil && keys.Services.Kind+keys.Include.Kind != 0
}

// reader turns one project into a system.
type reader struct {
	*types.Project
	names map[string]string // of the roles, by service
	used  map[string]string // the variables of the environment that the file has read

	warnings, refusals remarks
}

// Load returns the system of a compose file with this text. Calls must not overlap, because compose-go has one logger for its warnings.
func Load(file string, text []byte, o Options) (*system.System, error) {
	if len(text) > maxBytes {
		return nil, fmt.Errorf("%s has %d bytes, more than %d", file, len(text), maxBytes)
	}
	r := &reader{used: map[string]string{}, warnings: remarks{}, refusals: remarks{}}
	var source yaml.Node
	_ = yaml.Load(text, &source) // with several documents, mistakes have no line
	if err := r.load(file, o); err != nil {
		if typos := findTypos(file, &source); typos != nil {
			return nil, typos
		}
		return nil, errors.New(strings.Join(append(r.warnings.lines(file), file+": "+err.Error()), "\n"))
	}
	described, err := r.describe(&source)
	if err != nil {
		return nil, err
	}
	if len(r.refusals) > 0 {
		return nil, errors.New(strings.Join(r.refusals.lines(file), "\n"))
	}
	s, err := system.FromCompose(file, described, o.Tests)
	if err != nil {
		return nil, errors.New(strings.Join(append(r.warnings.lines(file), err.Error()), "\n"))
	}
	s.Warnings, s.Environment = r.warnings.lines(file), r.used
	return s, nil
}

// load reads the project, without the services that would have no container.
func (r *reader) load(file string, o Options) error {
	defer logrus.SetFormatter(logrus.StandardLogger().Formatter)
	logrus.SetFormatter(r.warnings)
	r.use("COMPOSE_PROFILES")
	r.use("COMPOSE_PROJECT_NAME")
	var others []loader.UnsupportedAttribute
	options, err := cli.NewProjectOptions([]string{file},
		cli.WithOsEnv, cli.WithEnvFiles(o.EnvFiles...), cli.WithDotEnv, cli.WithDefaultProfiles(o.Profiles...),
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
	profiles := slices.Sorted(slices.Values(r.AllServices().GetProfiles()))
	for _, name := range o.Profiles {
		if name != "*" && !slices.Contains(profiles, name) {
			return fmt.Errorf("--profile %s: no service has it: choose from %q", name, profiles)
		}
	}
	nodes := 0
	for name, s := range r.Services {
		if nodes += min(s.GetScale(), system.MachineLimit+1); s.GetScale() < 1 {
			delete(r.Services, name)
		}
	}
	if len(r.Services) == 0 {
		return fmt.Errorf("no service would start: add one, or choose a --profile from %q", profiles)
	} else if nodes > system.MachineLimit {
		return fmt.Errorf("the services have more than %d containers: lower their replicas, or give some a profile", system.MachineLimit)
	}
	r.Project = r.WithoutUnnecessaryResources()
	r.reportOthers(others)
	ending := filepath.Ext(file)
	override := strings.TrimSuffix(file, ending) + ".override" + ending
	if _, err := os.Stat(override); err == nil {
		r.warnings.add(override+" is not read: to merge files, list them under include: [{path: […]}] in a third", "")
	}
	return nil
}

var topExtension = regexp.MustCompile(`(?m)^` + extension + `:`)

// checkIncluded is a [loader.Listener]. It warns of the extension at the top of an included file, which compose-go drops.
func (r *reader) checkIncluded(_ string, about map[string]any) {
	files, _ := about["path"].(types.StringList)
	for _, file := range files {
		if !filepath.IsAbs(file) {
			file = filepath.Join(fmt.Sprint(about["workingdir"]), file)
		}
		if text, err := os.ReadFile(file); err == nil && topExtension.Match(text) {
			r.ignore("", extension+" at the top of the included "+filepath.Base(file))
		}
	}
}

// dotted matches an escaped dollar sign, or a placeholder that cannot be a variable.
var dotted = regexp.MustCompile(`\$\$|\$\{\w+(\.\w+)+\}`)

// substitute replaces the variables in a text, and keeps a placeholder such as ${listen.client}.
func (r *reader) substitute(text string, values template.Mapping) (string, error) {
	return template.Substitute(dotted.ReplaceAllStringFunc(text, func(found string) string {
		if found == "$$" {
			return found
		}
		r.warnings.add(fmt.Sprintf("Docker would refuse %s: write $%[1]s", found), "")
		return "$" + found
	}), func(name string) (string, bool) {
		r.use(name)
		return values(name)
	})
}

// use notes a variable if it comes from the environment, and a new shell would lack it.
func (r *reader) use(name string) {
	if value, ok := os.LookupEnv(name); ok && !slices.Contains([]string{"HOME", "PWD", "PATH", "USER"}, name) {
		r.used[name] = value
	}
}
