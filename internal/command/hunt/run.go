package hunt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/campaignview"
	"whitewater/internal/check"
	"whitewater/internal/checklist"
	"whitewater/internal/cluster"
	"whitewater/internal/command/doctor"
	"whitewater/internal/hunt"
	"whitewater/internal/launch"
	"whitewater/internal/system"
)

// Run hunts in the system that "args", --lab or --maelstrom name.
func (f *Command) Run(ctx context.Context, args []string) (verdict check.Verdict, err error) {
	o, err := f.options()
	if err != nil {
		return "", err
	}
	if f.Lab != "" {
		return f.huntInLab(ctx, o)
	}
	if f.Nodes.Program != "" {
		err = f.Nodes.WithProxy(ctx, f.Workload, f.Args, func(sys *system.System, flags string) (err error) {
			f.Workload = ""
			verdict, err = f.hunt(ctx, o, sys, flags)
			return err
		})
		return verdict, err
	}
	name, _ := f.Named(args)
	sys, err := f.FindSystem(name)
	if err != nil {
		return "", err
	}
	return f.hunt(ctx, o, sys, f.Spelled(name))
}

// hunt takes the system, and in "name" the words that stand for it in a command.
func (f *Command) hunt(ctx context.Context, o campaign.Options, sys *system.System, name string) (_ check.Verdict, err error) {
	if f.On == "slurm" { // the machines and the programs are those of the tasks
		if err := f.Apply(sys); err != nil {
			return "", err
		}
		return f.submit(ctx, o.Stop)
	}
	f.Command = "test " + name
	if f.launcher, err = launch.New(f.Choices, sys, nil, f.Stdout); err != nil {
		return "", err
	}
	o.Repertoire = repertoire.Repertoire{
		System: f.launcher.System, Workload: f.Workload, Templates: f.launcher.Templates, Without: o.Repertoire.Without, Asked: o.Repertoire.Asked,
		Unfair:  o.Repertoire.Unfair,
		NoDisks: doctor.ProbeDisk(), NoClocks: f.launcher.ClockError(), NoDrift: cluster.OwnClocksError(), NoSkips: cluster.SkipError(f.launcher.System),
	}
	if why := o.Repertoire.NoSkips; why != nil && f.launcher.System.LongestTimeout > 0 {
		fmt.Fprintf(f.Stdout, "no fault will last for longest_timeout, because time cannot be fast-forwarded: %v\n", why)
	}
	if err := cmp.Or(f.checkList(o.Repertoire, name), f.checkFaults(o.Repertoire)); err != nil {
		return "", err
	}
	if o.Folder, err = f.openFolder(o.Repertoire, name); err != nil {
		return "", err
	}
	unlock, err := o.Folder.Lock()
	if err != nil {
		return "", shell.Usage("%w", err)
	}
	defer unlock()
	if o.Folder.Manifest.Shard == 0 {
		if err := o.Folder.Undivide(f.again()); err != nil {
			return "", shell.Usage("%w", err)
		}
	}
	if err := errors.Join(o.Folder.SetSearch(campaignfolder.Search{Planned: f.For.Seconds()}), o.Folder.SetKnown(f.Known)); err != nil {
		return "", err
	}
	if err := o.Folder.SetAccepted(f.launcher.Accepted, f.KnownFindings != ""); err != nil {
		return "", err
	}
	o.Command = f.launcher.Typed()
	if f.Bin != "" {
		o.Command += " --nodes-bin " + shell.Quote(f.Bin)
	}
	if !f.Flags.Changed("parallel") {
		o.Idle = ThisHost().AwaitIdle
	}
	if f.Flags.Changed("for") {
		o.Least = f.For / 2
	}
	o.Trials = f.launcher.Trials
	o.Busy = ThisHost().Busy
	o.Report = f.report
	return f.follow(ctx, name, o)
}

func (f *Command) works(c *campaign.Campaign, o checklist.Options) ([]campaign.Work, error) {
	if !f.isChecklist {
		return hunt.Open(c, hunt.Strategy(f.Strategy), o)
	}
	list, err := checklist.Open(c, o)
	return []campaign.Work{list}, err
}

// follow runs the hunt under a live line, and reports its end.
func (f *Command) follow(ctx context.Context, name string, o campaign.Options) (check.Verdict, error) {
	out := f.Stdout
	if f.isChecklist {
		fmt.Fprintf(out, "checklist of %s: %s\n", o.Folder.Manifest.System, f.Dir)
	} else {
		fmt.Fprintf(out, "hunting in %s for %v, seed %d, --parallel %d: %s\n", o.Folder.Manifest.System, f.For, f.Seed, f.Parallel, f.Dir)
	}
	line := campaignview.NewLine(out, launch.StyleOf(out), f.isChecklist)
	o.Found = line.Found
	o.NotStarted = line.NotStarted
	c, err := campaign.New(o)
	if err != nil {
		return "", err
	}
	list := checklist.Options{
		Named: f.named, KeepsRuns: f.KeepRuns,
		Listed: line.Listed, Suspected: line.Suspected, Judged: line.Judged, Dropped: line.Dropped,
	}
	runs := ctx
	release := func() {}
	if f.isChecklist {
		list.Since = f.earlierList(o.Folder, line.Say)
		list.IsShort = f.Flags.Changed("for")
		runs, list.GiveUp, release = withLastCheckpoint(ctx, line.Say)
	}
	defer release()
	works, err := f.works(c, list)
	if err != nil {
		return "", err
	}
	if p := c.Progress(); p.List.Faults > 0 && f.isChecklist {
		left := p.List.Faults - p.List.Tried
		fmt.Fprintf(out, "continuing the list in that folder: %d of %s %s left\n", left, plural.Count(p.List.Faults, "fault"), plural.Agree(left, "is", "are"))
	} else if p.Runs > 0 && !f.isChecklist {
		fmt.Fprintf(out, "continuing the hunt in that folder: %v of the search is left\n", p.Left.Round(time.Second))
	}
	stop := line.Follow(c.Progress)
	end, err := f.inTime(runs, c, works)
	release()
	stop()
	if need := o.Trials.Need(); need != nil {
		fmt.Fprintln(out, need)
	}
	if launch.IsUnfit(err) {
		return "", shell.Usage("%w", err)
	}
	if _, refused := errors.AsType[*cluster.SettingsError](err); refused || errors.Is(err, campaign.ErrNoService) {
		if o.Repertoire.System.Traits().Generated {
			return "", shell.Usage("%w: correct the program, or choose another --workload", err)
		}
		return "", shell.Usage("%w: correct the system file; %s validate %s tries it without its settings", err, shell.Program(), name)
	}
	ended := &campaignfolder.Folder{Dir: o.Folder.Dir, Manifest: o.Folder.Manifest} // runs that were given up may still read the other
	err = errors.Join(err, f.noteEnd(ended, o.Repertoire.System, end))
	verdict, concludeErr := concludeHunt(line, ended)
	if err != nil || ctx.Err() != nil {
		fmt.Fprintf(out, "interrupted; to continue: %s\n", f.again())
		verdict = cutShort(verdict)
	} else if list := c.Progress().List; f.isChecklist && verdict == check.Unknown && list.Tried < list.Faults {
		fmt.Fprintf(out, "to continue: %s\n", f.again())
	}
	return verdict, cmp.Or(err, concludeErr)
}

func (f *Command) again() string {
	return f.launcher.Assignments() + shell.Program() + " " + shell.Join(append(f.words("out", "dir"), "--dir="+f.Dir)...)
}
