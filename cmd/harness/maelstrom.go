package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/shell"
	"whitewater/pkg/harness/driver"
	"whitewater/pkg/harness/maelstrom"
	"whitewater/pkg/harness/system"
	"whitewater/pkg/harness/yamlfile"
)

// maelstromFlags are the flags of "harness test" for programs that were written for Maelstrom.
type maelstromFlags struct {
	program  string
	workload string
	nodes    int
}

// testMaelstrom runs scenarios against a program that was written for Maelstrom.
func testMaelstrom(cmd *cobra.Command, f runFlags, v variant, m maelstromFlags, args []string) (err error) {
	m.workload, v.workload = driver.MaelstromWorkload(v.workload), ""
	f.command = fmt.Sprintf("test --maelstrom %s --workload %s --nodes %d%s", shell.Quote(m.program), m.workload, m.nodes, v)
	program, err := m.validate()
	if err != nil {
		return err
	}
	chosen, err := choose(args)
	if err != nil {
		return err
	}
	hub, err := maelstrom.NewHub()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, hub.Close()) }()
	// Try the program once first. If it is broken, the user gets one error instead of one for each node and scenario.
	if err := maelstrom.Try(cmd.Context(), maelstrom.RelayOptions{Hub: hub.Address(), Cluster: "try", Topology: m.sendsTopology(), Program: program, Args: v.args}); err != nil {
		return usage("--maelstrom: %w", err)
	}
	sys, err := m.system(program, hub.Address())
	if err != nil {
		return err
	}
	if len(args) == 0 { // silently skip the scenarios that Maelstrom nodes cannot run
		chosen = slices.DeleteFunc(chosen, func(s named) bool { return len(s.Missing(sys)) > 0 })
	}
	if chosen, err = possible(cmd, sys, chosen, args); err != nil {
		return err
	}
	if err := v.apply(sys, chosen); err != nil {
		return err
	}
	return runScenarios(cmd, f, sys, chosen)
}

// validate checks the flags and returns the absolute path of the program.
func (m maelstromFlags) validate() (program string, err error) {
	if !slices.Contains(driver.Workloads(), m.workload) {
		return "", usage("--workload %s: choose from %s", m.workload, strings.Join(driver.Workloads(), ", "))
	}
	if m.nodes < 1 || m.nodes > 9 {
		return "", usage("--nodes %d: must be from 1 to 9", m.nodes)
	}
	if program, err = filepath.Abs(m.program); err != nil {
		return "", err
	}
	if _, err := exec.LookPath(program); errors.Is(err, os.ErrPermission) {
		return "", usage("--maelstrom %s: it is not executable: run chmod +x %s", m.program, shell.Quote(m.program))
	} else if err != nil {
		return "", usage("--maelstrom %s: %w: write the path of an executable file", m.program, errors.Unwrap(err))
	}
	return program, nil
}

func (m maelstromFlags) sendsTopology() bool { return m.workload == "broadcast" }

// system describes the nodes as a system file would. Each node is a relay process that starts the program as its child.
func (m maelstromFlags) system(program, hub string) (*system.System, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	literally := func(text string) string { return strings.ReplaceAll(text, "${", "$${") }
	s := &system.System{
		Name: filepath.Base(m.program), Nodes: m.nodes, Ports: []string{"peer"}, Peer: yamlfile.Words{"peer"}, Protocol: "msgpack-rpc", Volatile: true,
		Failover: yamlfile.Duration(system.UsualFailover),
		Command:  []string{literally(self), relayCommand, "--id=${name}", "--listen=${listen.peer}", "--cluster=${cluster}", "--hub=" + hub, "--messages=${dir}/messages.jsonl"},
		Lists:    map[string]system.List{"peers": {Of: "others", Each: "${name}=${link.peer}"}},
		Ready:    system.Ready{Output: "^" + maelstrom.Ready + "$", Within: yamlfile.Duration(2 * maelstrom.AnswerTime)},
		Client:   driver.Spec{Driver: driver.NameMaelstrom, URL: hub + "/${cluster}", Workload: m.workload},
	}
	if m.nodes > 1 {
		s.Command = append(s.Command, "--peers=${peers}")
	}
	if m.sendsTopology() {
		s.Command = append(s.Command, "--topology")
	}
	s.Command = append(s.Command, "--", literally(program))
	return s, nil
}

// relayCommand is the hidden subcommand that the harness starts for each Maelstrom node.
const relayCommand = "maelstrom-relay"

func newRelayCommand() *cobra.Command {
	o := maelstrom.RelayOptions{Stdout: os.Stdout, Stderr: os.Stderr}
	var messages string
	cmd := &cobra.Command{
		Use:    relayCommand + " PROGRAM [ARGUMENT]…",
		Short:  "Carry the messages of a program that was written for Maelstrom",
		Hidden: true,
		Args:   cobra.MinimumNArgs(1),
		RunE: command(func(cmd *cobra.Command, args []string) error {
			file, err := os.OpenFile(messages, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
			if err != nil {
				return err
			}
			o.Program, o.Args, o.Messages = args[0], args[1:], file
			return errors.Join(maelstrom.RunRelay(cmd.Context(), o), file.Close())
		}).run,
	}
	cmd.Flags().StringVar(&o.ID, "id", "", "name of the node")
	cmd.Flags().StringVar(&o.Listen, "listen", "", "host:port for other relays")
	cmd.Flags().StringToStringVar(&o.Peers, "peers", nil, "address of each other node, as in n2=127.0.0.1:7202")
	cmd.Flags().StringVar(&o.Hub, "hub", "", "host:port of the harness")
	cmd.Flags().StringVar(&o.Cluster, "cluster", "", "name of the cluster at the harness")
	cmd.Flags().StringVar(&messages, "messages", "", "file that gets all messages of the program")
	cmd.Flags().BoolVar(&o.Topology, "topology", false, "send the program a topology")
	return cmd
}
