package main

import (
	"fmt"
	"os"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/driver/registry"
	"whitewater/internal/launch"
	"whitewater/internal/plan"
	"whitewater/internal/trial"
	"whitewater/internal/workload"
	"whitewater/pkg/chaos/ctl"
	"whitewater/scenarios"
)

const binUsage = "folder with raftnode, raftnode-mutants and chaosproxy (default: the harness's own, then PATH for raftnode)"

const controlUsage = "after a failure, run the same load without the faults; if that fails too, also without the tracer and the disk model"

// addRunFlags defines the flags of "harness run" and "harness test".
func addRunFlags(cmd *cobra.Command, c *launch.Choices) {
	cmd.Flags().Uint64Var(&c.Seed, "seed", 0, "seed of all random choices; 0: choose one")
	cmd.Flags().StringVar(&c.Out, "out", launch.DefaultOut, "folder for results; each run creates a subfolder")
	cmd.Flags().BoolVar(&c.KeepData, "keep-data", false, "keep the nodes' data folders also after a scenario has passed")
	cmd.Flags().IntVar(&c.Parallel, "parallel", runtime.NumCPU(), "number of scenarios that run at the same time")
	cmd.Flags().IntVar(&c.Tries, "tries", trial.DefaultTries, "maximum number of tries for a scenario whose verdict is unknown, for example on a busy host")
	cmd.Flags().DurationVar(&c.StepPause, "step-pause", 0, "wait this long between an await and a step that does something, such as 2s to watch the run")
	cmd.Flags().StringVar(&c.Bin, "nodes-bin", "", binUsage)
	addTokenFile(cmd, &c.TokenFile)
}

// addVariant defines the flags that change the system.
func addVariant(cmd *cobra.Command, v *launch.Variant) {
	addServices(cmd, v)
	cmd.Flags().StringArrayVar(&v.Client, "client", nil, "change a key under client in the system file, as in write_concern=1; can be given several times")
	cmd.Flags().StringVar(&v.Workload, "workload", "",
		fmt.Sprintf("what the clients do: %s; with --maelstrom: %s (default lin-kv)", strings.Join(workload.Names(), ", "), strings.Join(registry.Workloads(), ", ")))
}

// addServices defines the flags that describe a system of services and its tests.
func addServices(cmd *cobra.Command, v *launch.Variant) {
	cmd.Flags().StringVar(&v.Program, "program", "", "run this program instead of the system file's, for example another release")
	cmd.Flags().StringArrayVar(&v.Args, "arg", nil, "a further argument for the nodes; can be given several times")
	cmd.Flags().StringSliceVar(&v.Services, "service", nil, "the services that get --arg and --program (default: those with the top-level command, or else those that elect a leader)")
	addLoad(cmd, v)
	cmd.Flags().StringSliceVar(&v.Promises, "promises", nil, promisesHelp())
	cmd.Flags().DurationVar(&v.LongestTimeout, "longest-timeout", 0, "the system's longest timeout, such as 1h: time can be fast-forwarded by this much during faults, and before a final check fails")
	addTests(cmd, v)
}

func addTests(cmd *cobra.Command, v *launch.Variant) {
	cmd.Flags().StringVar(&v.Tests, "tests", "", "folder with your own load and checks, in place of the system file's key tests")
	cmd.Flags().StringVar(&v.Suite, "suite", "", "command that runs your existing tests, as in 'pytest e2e': the load during faults, which must pass before and after them")
	cmd.Flags().StringVar(&v.OneTest, "one-test", "", "command that runs only the test $WHITEWATER_TEST of the suite, which makes a long checklist faster; pytest, Playwright and go test need none")
	cmd.Flags().StringVar(&v.SuiteService, "suite-service", "", "service of the compose file that runs your existing tests, as with 'docker compose run': it becomes the suite")
}

func addLab(cmd *cobra.Command, dir *string) {
	cmd.Flags().StringVar(dir, "lab", "", "folder of package raft in the code of MIT's lab, such as ~/6.5840/src/raft1")
}

func promisesHelp() string {
	return "judge by these promises instead of the system file's: " + strings.Join(workload.Promises(), ", ")
}

func addMachines(cmd *cobra.Command, c *launch.Choices) {
	cmd.Flags().StringVar(&c.Machines, "machines", launch.MachinesAuto,
		"give each node its own namespaces, with an address and a host name: on, off, or auto (if the system file asks for it and namespaces are allowed)")
}

// addTokenFile defines the flag for the token of the proxy. The default comes from the environment variable that chaosproxy also reads.
func addTokenFile(cmd *cobra.Command, path *string) {
	cmd.Flags().StringVar(path, ctl.TokenFlag, os.Getenv(ctl.TokenVariable), "file with a token that the proxy's API then requires; or set "+ctl.TokenVariable)
	cmd.Flags().Lookup(ctl.TokenFlag).DefValue = ""
}

// completeNames returns the catalogue's scenario names for shell completion. The shell can also complete file names.
func completeNames(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	all, err := plan.Catalogue(scenarios.Files)
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	var names []cobra.Completion
	for _, s := range all {
		names = append(names, s.Name)
	}
	return names, cobra.ShellCompDirectiveDefault
}

// completeSystem completes the first argument with the systems that come with the harness, and later arguments with scenarios.
func completeSystem(cmd *cobra.Command, args []string, begun string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) == 0 && !cmd.Flags().Changed("lab") && !cmd.Flags().Changed("maelstrom") {
		return launch.SystemNames(), cobra.ShellCompDirectiveDefault
	}
	return completeNames(cmd, args, begun)
}
