package harnesstest

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"whitewater/examples"
	"whitewater/internal/driver/registry"
	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/launch"
	"whitewater/internal/plan"
	"whitewater/internal/system"
	"whitewater/internal/workload"
	"whitewater/scenarios"
)

// read returns the file that an option holds or names. "known" has the files that come with the harness, and "kind" is system or scenario.
func read(kind, option string, known fs.FS) (file string, text []byte, builtIn bool, err error) {
	switch {
	case strings.ContainsRune(option, '\n') || strings.HasPrefix(option, "{"):
		return kind + ".yaml", []byte(option), false, nil
	case strings.ContainsRune(option, '/') || strings.HasSuffix(option, ".yaml"):
		text, err = os.ReadFile(option)
		return option, text, false, err
	}
	if text, err = fs.ReadFile(known, option+".yaml"); err == nil {
		return option + ".yaml", text, true, nil
	}
	files, _ := fs.Glob(known, "*.yaml") // the pattern is correct
	names := strings.ReplaceAll(strings.Join(files, ", "), ".yaml", "")
	return "", nil, false, fmt.Errorf("no %s is called %q: give the path of a file that ends in .yaml, its text, or one of %s", kind, option, names)
}

func (o Options) system() (*system.System, error) {
	file, text, _, err := read("system", o.System, examples.Files)
	if err != nil {
		return nil, err
	}
	return system.Parse(file, text)
}

// scenario returns the scenario with a workload that the clients can carry out.
func (o Options) scenario(sys *system.System) (launch.Scenario, error) {
	file, text, builtIn, err := read("scenario", plan.CurrentName(o.Scenario), scenarios.Files)
	if err != nil {
		return launch.Scenario{}, err
	}
	s, err := plan.Parse(file, text)
	if err != nil {
		return launch.Scenario{}, err
	}
	name, kinds := cmp.Or(o.Workload, s.Load.Workload), sys.Client.Kinds()
	if o.Driver != nil {
		kinds = workload.Offered(o.Driver)
	} else if sys.Client.Driver == registry.NameGo {
		return launch.Scenario{}, fmt.Errorf("the system file of %s says driver: %s, so Options.Driver must be set", sys.Name, registry.NameGo)
	}
	if _, err := workload.Choose(name, kinds); err != nil {
		return launch.Scenario{}, err
	}
	s.Load.Workload = name
	return launch.Scenario{Plan: s, Own: !builtIn, Named: true}, nil
}
