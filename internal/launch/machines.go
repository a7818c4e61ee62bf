package launch

import (
	"cmp"
	"fmt"
	"io"

	"whitewater/internal/base/shell"
	"whitewater/internal/runner"
)

// The values of Choices.Machines.
const (
	MachinesAuto = "auto"
	machinesOn   = "on"
	machinesOff  = "off"
)

// chooseMachines decides whether the nodes get machines. That must be known before scenarios are chosen.
func (s *Launcher) chooseMachines(out io.Writer) error {
	switch cmp.Or(s.Machines, MachinesAuto) {
	case MachinesAuto:
	case machinesOn:
		s.System.Machines = true
	case machinesOff:
		s.NoMachines = "--machines=off was given"
	default:
		return shell.Usage("--machines=%s: choose from %s, %s, %s", s.Machines, MachinesAuto, machinesOn, machinesOff)
	}
	o := runner.FallBack(s.Options(runner.Options{}), nil)
	if !s.System.Machines || o.System.Machines {
		s.NoMachines = ""
		return nil
	}
	if why := s.System.NeedsMachines(); why != "" {
		return shell.Usage("%s needs machines, because %s; but %s", s.System.Name, why, o.NoMachines)
	}
	if s.System, s.NoMachines = o.System, o.NoMachines; s.Machines == machinesOn {
		return shell.Usage("--machines=on: the nodes of %s cannot have machines: %s", s.System.Name, s.NoMachines)
	}
	fmt.Fprintf(out, "the nodes of %s use the proxy instead of machines: %s\n", s.System.Name, s.NoMachines)
	return nil
}

// announceProxy names the scenarios that run without the machines that the others have.
func (s *Launcher) announceProxy(out io.Writer) error {
	for _, one := range s.Scenarios {
		o := runner.FallBack(s.Options(runner.Options{}), one.Plan)
		if o.System.Machines == s.System.Machines {
			continue
		}
		if s.Machines == machinesOn {
			return shell.Usage("--machines=on: %s cannot run, because %s: leave it out, or remove the flag", one.Name, o.NoMachines)
		}
		fmt.Fprintf(out, "in %s, the nodes use the proxy instead of machines: %s\n", one.Name, o.NoMachines)
	}
	return nil
}
