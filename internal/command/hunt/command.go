package hunt

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/command/maelstrom"
	"whitewater/internal/hunt"
	"whitewater/internal/launch"
	"whitewater/internal/launch/labnode"
)

// Command is one call of "harness hunt" or "harness checklist".
type Command struct {
	launch.Choices
	Nodes          maelstrom.Nodes
	Lab            string // folder with a lab's Raft, in place of a system
	For, ShrinkFor time.Duration
	Dir, Shard     string
	Since          string // only of a checklist
	KeepRuns       bool   // only of a checklist
	Known, Faults  []string
	Deadline       string
	First          bool
	Strategy, On   string
	Jobs           int
	isChecklist    bool // the command is "harness checklist"

	Flags  *pflag.FlagSet // the command line, which other commands repeat
	Stdout io.Writer

	kinds    []string  // the values of --faults, as [repertoire.Choose] takes them
	named    []string  // those that the user expects in a list
	end      time.Time // of the whole command; zero: none
	launcher *launch.Launcher
	built    *labnode.Lab // from Lab
}

// DefaultStrategy is the usual value of --strategy.
const DefaultStrategy = string(hunt.Plain)

const maxJobs = 10_000

// options checks the flags, and returns the options that follow from them alone.
func (f *Command) options() (campaign.Options, error) {
	o := campaign.Options{For: f.For, Options: findings.Options{ShrinkFor: f.ShrinkFor, First: f.First, Control: f.Control, Parallel: f.Parallel}}
	choices := repertoire.Choices()
	if f.isChecklist {
		choices = survey.Choices
	}
	err := f.readFaults()
	if err != nil {
		return o, err
	}
	if o.Repertoire.Without, err = repertoire.Choose(f.kinds); err != nil {
		return o, shell.Usage("--faults: %w: choose from %s; or write a fault as a checklist prints it, such as reply-lost; "+
			"write -KIND to exclude one, or +KIND to add one", err, choices)
	}
	o.Repertoire.Asked = repertoire.Asked(f.kinds)
	if o.Stop, err = f.readDeadline(); err != nil {
		return o, err
	}
	for _, text := range f.Known {
		known, err := regexp.Compile(text)
		if err != nil || known.MatchString("") {
			return o, shell.Usage("--known %s: write a regular expression for a part of a failure's cause or summary, with \\ before brackets", shell.Quote(text))
		}
		o.Known = append(o.Known, known)
	}
	switch {
	case f.For <= 0 || f.ShrinkFor < 0:
		return o, shell.Usage("--for must be above 0, such as 10m, and --shrink-for not below 0")
	case f.Parallel < 1:
		return o, shell.Usage("--parallel %d: must be at least 1", f.Parallel)
	case !slices.Contains([]hunt.Strategy{hunt.Plain, hunt.Fixed}, hunt.Strategy(f.Strategy)):
		return o, shell.Usage("--strategy %s: choose from plain, fixed", f.Strategy)
	case f.On != "local" && f.On != "slurm":
		return o, shell.Usage("--on %s: choose from local, slurm; other engines run --shard i/n", f.On)
	case f.On == "local" && f.Jobs != 0:
		return o, shell.Usage("--jobs is for --on slurm: on this host, use --parallel")
	case f.On == "slurm" && (f.Jobs < 1 || f.Jobs > maxJobs || f.Shard != "1/1"):
		return o, shell.Usage("--on slurm needs --jobs from 1 to %d, and chooses the shards itself", maxJobs)
	}
	return o, nil
}

// readFaults translates the titles of faults among the values of --faults.
func (f *Command) readFaults() error {
	for _, value := range f.Faults {
		kinds, err := listed.KindsOf(value)
		if err != nil {
			return shell.Usage("--faults: %w", err)
		}
		f.kinds = append(f.kinds, kinds...)
		f.named = append(f.named, repertoire.Named(kinds[:1])...)
	}
	return nil
}

// share returns the two numbers of --shard.
func (f *Command) share() (shard, shards int, err error) {
	_, err = fmt.Sscanf(f.Shard, "%d/%d", &shard, &shards)
	if err != nil || fmt.Sprintf("%d/%d", shard, shards) != f.Shard || shard < 1 || shard > shards || shards > maxJobs {
		return 0, 0, shell.Usage("--shard %s: write i/n with i from 1 to n and n at most %d, such as 2/8", f.Shard, maxJobs)
	}
	return shard, shards, nil
}

// words returns the arguments with which the hunt was called, with its seed and without some flags.
func (f *Command) words(without ...string) []string {
	given := shell.Flags(f.Flags, append([]string{"seed"}, without...)...)
	if f.isChecklist {
		return slices.Concat([]string{"checklist"}, f.Flags.Args(), given)
	}
	return slices.Concat([]string{"hunt"}, f.Flags.Args(), []string{fmt.Sprint("--seed=", f.Seed)}, given)
}
