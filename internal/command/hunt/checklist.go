package hunt

import (
	"fmt"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/memory"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/launch"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// Checklist returns the command "harness checklist" before its flags are read.
func Checklist() *Command {
	// The seed only names the folder, and gives the test commands theirs. All shards have the same.
	f := &Command{isChecklist: true, ShrinkFor: 5 * time.Minute, Strategy: DefaultStrategy}
	f.Seed = 1
	f.Control = true
	return f
}

// checkList refuses a system that cannot have a checklist.
func (f *Command) checkList(d repertoire.Repertoire, name string) error {
	other := fmt.Sprintf("%s hunt %s", shell.Program(), name)
	switch sys := d.System; {
	case !f.isChecklist || d.HasRounds():
		return nil
	case !sys.Has(system.Services):
		return shell.Usage("a checklist needs a compose file, or a system file with `roles`, and the nodes of %s are all alike: use %s", sys.Name, other)
	case !sys.Has(system.Packets):
		return shell.Usage("a checklist targets requests, and sees them only if each service has a machine: %s doctor says whether this host allows machines", shell.Program())
	}
	return shell.Usage("the nodes of %s elect a leader or need a majority, so their bugs need several faults at once: use %s", d.System.Name, other)
}

// earlierList returns the memory that --since names; nil if there is none, or the folder has a list that is continued.
func (f *Command) earlierList(folder *campaignfolder.Folder, say func(string)) *memory.Memory {
	if f.Since == "" {
		return nil
	}
	if begun, _ := folder.Checklist(); begun != nil { // the list reports that error
		return nil
	}
	earlier, err := campaignfolder.ReadMemory(f.Since, folder.Manifest.System)
	if err != nil {
		say(fmt.Sprintf("--since: %v; the list starts anew", err))
	}
	return earlier
}

// report calls a run of a checklist so. Its scenario keeps the name "hunt", because that helps to choose the test commands.
func (f *Command) report(dir, again string) (string, error) {
	if run, err := runfolder.Open(dir); err == nil && f.isChecklist && run.Manifest.Scenario == "hunt" {
		run.Manifest.Scenario = "checklist"
		if err := run.WriteJSON(runfolder.ManifestFile, run.Manifest); err != nil {
			return "", err
		}
	}
	return launch.ReportMoved(dir, again)
}
