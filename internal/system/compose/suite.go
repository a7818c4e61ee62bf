package compose

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// suiteKey is the key under tests that names the service which is the suite.
const suiteKey = "suite_service"

// chooseSuite prepares the service that is the suite, if there is one, as `docker compose run -T` does.
func (r *reader) chooseSuite(o Options) error {
	own, _ := r.Extensions[extension].(map[string]any) // other types are reported later
	tests, _ := own["tests"].(map[string]any)
	inFile, _ := tests[suiteKey].(string)
	r.suite = cmp.Or(o.SuiteService, inFile)
	if r.suite == "" {
		return nil
	}
	given := suiteKey + ": " + r.suite
	if o.SuiteService != "" {
		given = "--suite-service " + r.suite
	}
	if slices.Contains(o.Without, r.suite) {
		return fmt.Errorf("%s: --without leaves that service out: remove one of the two", given)
	}
	if err := r.enable(r.suite); err != nil {
		return fmt.Errorf("%s: %w", given, err)
	}
	s := r.Services[r.suite]
	s.SetScale(1)
	s.Ports = nil
	s.Expose = nil
	s.Tty = false
	s.StdinOpen = false
	if s.NetworkMode == "host" { // without networks, it gets the published ports
		s.NetworkMode = ""
	}
	if len(s.PostStart) > 0 {
		r.ignore(s.Name, "post_start of the suite")
	}
	for _, n := range s.Networks {
		if n != nil && n.Ipv4Address != "" {
			r.ignore(s.Name, "ipv4_address of the suite")
		}
	}
	r.Services[r.suite] = s
	return nil
}

// enable adds a service and those that it requires, whatever their profiles are.
func (r *reader) enable(name string) error {
	if _, starts := r.Services[name]; starts {
		return nil
	}
	s, known := r.DisabledServices[name]
	if !known {
		return fmt.Errorf("there is no service %s: choose from %s", name, strings.Join(slices.Sorted(maps.Keys(r.AllServices())), ", "))
	}
	r.Services[name] = s
	delete(r.DisabledServices, name)
	for other, d := range s.DependsOn {
		if !d.Required {
			continue
		}
		if err := r.enable(other); err != nil {
			return err
		}
	}
	return nil
}

// nameSuite writes the role of the suite into the translated file.
func (r *reader) nameSuite(top, source *yaml.Node) error {
	if r.suite == "" {
		return nil
	}
	tests := map[string]string{suiteKey: r.names[r.suite]}
	if short := child(top, "tests"); short != nil && short.Tag == "!!str" {
		tests["folder"] = short.Value
	}
	named, err := yamlfile.Mapping("tests", tests)
	if err != nil {
		return err
	}
	locate(named, cmp.Or(child(child(source, "services"), r.suite), source))
	merge(top, named)
	return nil
}

var (
	nameOfTests    = regexp.MustCompile(`(?i)(^|[^a-z])(tests?|tester|test.?runner|e2e|specs?|sut|smoke|acceptance|cypress|playwright)$`)
	commandOfTests = regexp.MustCompile(`\b(pytest|jest|vitest|mocha|rspec|phpunit|newman|cypress run|node --test|` +
		`(go|npm|npm run|yarn|pnpm|mvn|gradlew?|cargo|dotnet|make|playwright) test)\b`)
)

// likelySuites returns the services that seem to run tests, also in profiles that are off.
func (r *reader) likelySuites() (names []string) {
	all := slices.Collect(maps.Values(r.AllServices()))
	for _, s := range all {
		isNeeded := slices.ContainsFunc(all, func(other types.ServiceConfig) bool { return other.DependsOn[s.Name].Required })
		isNamed := nameOfTests.MatchString(s.Name) && len(s.Ports)+len(s.Expose) == 0
		runsTests := commandOfTests.MatchString(strings.Join(slices.Concat(s.Entrypoint, s.Command), " "))
		if !isNeeded && (isNamed || runsTests) {
			names = append(names, s.Name)
		}
	}
	slices.Sort(names)
	return names
}
