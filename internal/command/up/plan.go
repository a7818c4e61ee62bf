package up

import (
	"cmp"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/report/sweep"
	"whitewater/internal/system"
)

// labRequestTimeout is short, because a lab's leader that is cut off goes on taking requests. If all clients waited there for a second,
// the console would say that they cannot write.
const labRequestTimeout = 400 * time.Millisecond

// plan checks --nodes and --set, and returns the plan of the cluster and its load.
func (f Options) plan(sys *system.System) (*plan.Plan, error) {
	if err := f.checkNodes(sys); err != nil {
		return nil, err
	}
	flags, err := f.nodeFlags(sys)
	if err != nil {
		return nil, err
	}
	p := &plan.Plan{Load: plan.LoadSpec{Clients: upClients, Rate: upRate}}
	if f.Lab != "" {
		p.Load.RequestTimeout = yamlfile.Duration(labRequestTimeout)
	}
	p.Cluster.Nodes = cmp.Or(f.Nodes, sys.Nodes)
	p.Cluster.Spares = min(sys.Up.Spares, max(0, system.MaxNodes(sys)-p.Cluster.Nodes))
	p, err = p.With(flags)
	if err != nil {
		return nil, shell.Usage("--set: %w", err)
	}
	return p, nil
}

func (f Options) checkNodes(sys *system.System) error {
	least, most := sys.LeastNodes(), system.MaxNodes(sys)
	switch {
	case f.Nodes == 0 || f.Nodes == sys.Nodes:
		return nil
	case sys.Has(system.Services):
		return shell.Usage("--nodes %d: each service of %s has a fixed count: change it in the file", f.Nodes, sys.Name)
	case !sys.Has(system.Peers) && f.Nodes > 1:
		return shell.Usage("--nodes %d: the nodes of %s do not form a cluster: remove the flag", f.Nodes, sys.Name)
	case f.Nodes < least || f.Nodes > most:
		return shell.Usage("--nodes %d: for %s it must be from %d to %d", f.Nodes, sys.Name, least, most)
	}
	return nil
}

// nodeFlags returns the values of --set by the names of their flags.
func (f Options) nodeFlags(sys *system.System) (map[string]string, error) {
	if len(f.Set) > 0 && !sys.Has(system.Flags) {
		return nil, shell.Usage("--set gives flags to raftnode, and %s does not take them: remove it", sys.Name)
	}
	flags := map[string]string{}
	for _, text := range f.Set {
		name, value, _ := strings.Cut(text, "=")
		if _, isRepeated := flags[name]; isRepeated {
			return nil, shell.Usage("--set %s is given twice: remove one", name)
		}
		settings, err := sweep.Parse([]string{text})
		if err != nil || len(settings[0].Values) > 1 {
			return nil, shell.Usage("--set %s: write a flag of raftnode and one value, as in heartbeat-interval=80ms", shell.Quote(text))
		}
		flags[name] = value
	}
	return flags, nil
}
