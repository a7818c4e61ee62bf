package walls

import (
	"slices"
	"strings"
	"testing"
)

// importRule says what the packages below a folder may import of this module. Tests may import anything. The harness has layers
// instead.
type importRule struct {
	below   string
	allowed []string // prefixes; the folder itself is always allowed
	why     string   // if it is not obvious
}

func (r importRule) String() string {
	text := r.below + " may import only itself"
	if len(r.allowed) > 0 {
		text = r.below + " may import only: " + strings.Join(r.allowed, ", ")
	}
	if r.why != "" {
		text += " (" + r.why + ")"
	}
	return text
}

var importRules = []importRule{
	{"pkg/raft/protocol", nil, "its tests and the simulator run it without clock, disk or network"},
	{"pkg/raft/storage", []string{"pkg/raft/protocol", "pkg/raft/storage/vfs"}, ""},
	{"pkg/raft/storage/vfs", nil, ""},
	{"pkg/raft/sim", []string{"pkg/raft"}, "it must not depend on the services that run on a replica"},
	{"pkg/raft/transport", []string{"pkg/raft", "pkg/wire"}, ""},
	{"pkg/raft/engine", []string{"pkg/raft/protocol"}, "storage and state machine are interfaces, which the simulator replaces"},
	{"pkg/raft", []string{"pkg/raft/engine", "pkg/raft/protocol"}, "storage and transport are interfaces, which tests replace"},
	{"pkg/wire", nil, ""},
	{"pkg/bearer", nil, ""},
	{"pkg/completion", nil, ""},
	{"pkg/certs", nil, ""},
	{"pkg/kv/api", []string{"pkg/bearer", "pkg/wire"}, "clients must not need the parts of a node"},
	{"pkg/kv/client", []string{"pkg/bearer", "pkg/kv/api", "pkg/wire"}, "clients must not need the parts of a node"},
	{"pkg/kv/httpclient", []string{"pkg/bearer"}, "clients must not need the parts of a node"},
	{"pkg/kv", []string{"pkg/bearer", "pkg/kv/api", "pkg/raft"}, ""},
	{"pkg/chaos/match", []string{"pkg/wire"}, ""},
	{"pkg/chaos/stream", nil, ""},
	{"pkg/chaos/random", []string{"pkg/chaos/stream"}, ""},
	{"pkg/chaos/decide", []string{"pkg/chaos/random", "pkg/chaos/stream"}, ""},
	{"pkg/chaos/toxic", []string{"pkg/chaos/random", "pkg/chaos/stream"}, ""},
	{"pkg/chaos/socket", nil, ""},
	{"pkg/chaos/event", nil, ""},
	{"pkg/chaos/process", nil, ""},
	{"pkg/chaos/fault", []string{"pkg/chaos/random", "pkg/chaos/stream", "pkg/chaos/match", "pkg/wire"}, ""},
	{"pkg/chaos/trigger", []string{"pkg/chaos/match", "pkg/wire"}, ""},
	{"pkg/chaos/link", []string{"pkg/chaos/stream", "pkg/chaos/event", "pkg/chaos/fault", "pkg/chaos/match", "pkg/chaos/socket", "pkg/chaos/toxic", "pkg/chaos/trigger", "pkg/wire"}, ""},
	{"pkg/chaos", []string{"pkg/bearer", "pkg/chaos/random", "pkg/chaos/stream", "pkg/chaos/event", "pkg/chaos/fault", "pkg/chaos/link", "pkg/chaos/match", "pkg/chaos/process", "pkg/chaos/socket", "pkg/chaos/toxic", "pkg/chaos/trigger"}, ""},
	{"pkg/chaos/record", []string{"pkg/chaos", "pkg/wire"}, ""},
	{"pkg/chaos/ctl", []string{"internal/base/methodname", "pkg/bearer", "pkg/certs", "pkg/chaos", "pkg/completion"}, ""},
	{"pkg/chaos/chaostest", []string{"pkg/chaos"}, ""},
	{"pkg/chaos/witness", []string{"pkg/chaos", "pkg/wire"}, "it must judge Raft by the messages alone, independently of our implementation"},
	{"internal/network/maelstrom", []string{"pkg/wire", "pkg/harness/record"}, "it does not know what clients do or what must hold"},
	{"pkg/harness", []string{"internal", "pkg/bearer", "pkg/harness/load", "pkg/harness/record", "scenarios", "examples"}, "it must test nodes only through their processes and APIs"},
	{"pkg/harness/load", []string{"internal/base", "pkg/harness/record"}, "every layer of the harness may import it"},
	{"pkg/harness/record", nil, "every layer of the harness may import it"},
	{"examples/shop", nil, "it is a system under test"},
	{"examples/orders", nil, "it is a system under test"},
	{"pkg/harness/labnode/node", []string{"pkg/wire"}, "it is a part of the tested nodes"},
	{"mutants", nil, "planted bugs are applied to the source text and must not be linked"},
	{"internal/base/logwriter", nil, ""},
	{"cmd/raftnode", []string{"internal/base/kubeenv", "internal/base/localnodes", "internal/base/logwriter", "internal/base/version", "pkg/bearer", "pkg/certs", "pkg/completion", "pkg/raft", "pkg/kv", "pkg/wire"}, ""},
	{"cmd/chaosproxy", []string{"internal/command/proxy"}, ""},
	{"internal/command/proxy", []string{"internal/base/kubeenv", "internal/base/localnodes", "internal/base/logwriter", "internal/base/version", "pkg/bearer", "pkg/certs", "pkg/chaos", "pkg/completion", "pkg/wire"}, "the proxy must work for any system; only the witness knows Raft's messages"},
	{"cmd/harness", []string{"internal", "pkg/bearer", "pkg/completion", "pkg/harness/load", "pkg/chaos", "scenarios", "schemas", "examples"}, "it must test nodes only through their processes and APIs"},
}

// standAlone lists the folders that may not even import package plural. Their code is copied into other modules, or is pure.
var standAlone = []string{"examples/orders", "examples/shop", "pkg/harness/labnode/node", "pkg/raft/protocol", "pkg/wire"}

func TestWalls_Imports(t *testing.T) {
	for _, s := range sources(t) {
		if s.isTest() {
			continue
		}
		rule, ok := ruleOf(s.dir())
		for _, spec := range s.file.Imports {
			path := strings.Trim(spec.Path.Value, `"`)
			target, ours := strings.CutPrefix(path, "whitewater/")
			if !ours || !ok {
				continue
			}
			if !rule.allows(target) {
				t.Errorf("%s imports %s, but %s", s.path, path, rule)
			}
		}
	}
}

// TestWalls_PrometheusStaysInItsModule: even an import in a test would give its hundreds of requirements to each user of our packages.
func TestWalls_PrometheusStaysInItsModule(t *testing.T) {
	for _, s := range sources(t) {
		for _, spec := range s.file.Imports {
			path := strings.Trim(spec.Path.Value, `"`)
			if within(path, "github.com/prometheus/prometheus") && !within(s.dir(), "test/monitoring") {
				t.Errorf("%s imports %s: move it to the module test/monitoring", s.path, path)
			}
		}
	}
}

// ruleOf returns the innermost rule for a folder.
func ruleOf(dir string) (importRule, bool) {
	var best importRule
	for _, r := range importRules {
		if within(dir, r.below) && len(r.below) > len(best.below) {
			best = r
		}
	}
	return best, best.below != ""
}

func within(dir, prefix string) bool { return dir == prefix || strings.HasPrefix(dir, prefix+"/") }

func (r importRule) allows(target string) bool {
	if target == "internal/base/plural" {
		return !slices.Contains(standAlone, r.below)
	}
	if within(target, r.below) {
		// A package below this folder that has a rule of its own must be in the list, too.
		inner, _ := ruleOf(target)
		return inner.below == r.below || slices.Contains(r.allowed, target)
	}
	return slices.ContainsFunc(r.allowed, func(prefix string) bool { return within(target, prefix) })
}
