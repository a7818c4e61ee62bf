package walls

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

// importGraph has the import paths of each package of the module, without those of its tests.
type importGraph map[string][]string

func (s source) pkg() string { return "whitewater/" + s.dir() }

func (s source) imports() (paths []string) {
	for _, spec := range s.file.Imports {
		paths = append(paths, strings.Trim(spec.Path.Value, `"`))
	}
	return paths
}

func readImports(t *testing.T) importGraph {
	graph := importGraph{}
	for _, s := range sources(t) {
		if !s.isTest() {
			graph[s.pkg()] = append(graph[s.pkg()], s.imports()...)
		}
	}
	for pkg, paths := range graph {
		slices.Sort(paths)
		graph[pkg] = slices.Compact(paths)
	}
	return graph
}

// linked returns all that a file links. The value is the chain of imports that leads there.
func (g importGraph) linked(s source) map[string]string {
	chains := map[string]string{}
	var visit func(chain string, paths []string)
	visit = func(chain string, paths []string) {
		for _, path := range paths {
			if chains[path] == "" {
				chains[path] = chain + " → " + path
				visit(chains[path], g[path])
			}
		}
	}
	visit(s.path, s.imports())
	return chains
}

// clientLibraries returns the packages of other modules that drivers import, except the language of expressions.
func (g importGraph) clientLibraries() []string {
	libraries := map[string]bool{"github.com/jackc/pgx/v5": true} // the driver uses only its lower level, pgconn
	for pkg, paths := range g {
		if !within(pkg, "whitewater/internal/driver") {
			continue
		}
		for _, path := range paths {
			host, _, _ := strings.Cut(path, "/")
			if strings.Contains(host, ".") && !within(path, "github.com/expr-lang/expr") {
				libraries[path] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(libraries))
}

// TestWalls_NoDatabaseClients: the packages that make no clients link no client library, and neither do their tests, unless
// they run scenarios. With the libraries, each test program takes much longer to link.
func TestWalls_NoDatabaseClients(t *testing.T) {
	const folders = "internal/system internal/judge internal/runfolder internal/cluster internal/plan internal/driver/registry"
	graph := readImports(t)
	libraries := graph.clientLibraries()
	if !slices.Contains(libraries, "go.mongodb.org/mongo-driver/v2/mongo") {
		t.Fatalf("the client libraries %v lack that of MongoDB", libraries)
	}
	for _, s := range sources(t) {
		runsScenarios := s.isTest() && s.dir() == "internal/plan/fault"
		if !withinAny(s.dir(), folders) || runsScenarios {
			continue
		}
		chains := graph.linked(s)
		for _, library := range libraries {
			if chain := chains[library]; chain != "" {
				t.Fatalf("a database's client is linked: %s", chain)
			}
		}
	}
}

// TestWalls_PublicPackagesCanAsk: a program that gets a registry.Spec from any public package can call its method Asker.
func TestWalls_PublicPackagesCanAsk(t *testing.T) {
	const (
		registry = "whitewater/internal/driver/registry"
		released = "whitewater/internal/driver/released"
	)
	graph := readImports(t)
	for _, s := range sources(t) {
		if s.isTest() || s.file.Name.Name == "main" || within(s.dir(), "internal") {
			continue
		}
		if graph.linked(s)[registry] != "" && !slices.Contains(graph[s.pkg()], released) {
			t.Errorf("%s links %s, so its package must import %s", s.path, registry, released)
		}
	}
}
