package judge

import (
	"os"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// facts is what the folder of every run says: what was planned, for which system, and what happened.
type facts struct {
	plan   *plan.Plan
	system *system.System
	course runfolder.Course
}

func readFacts(folder *runfolder.Folder) (*facts, error) {
	text, err := os.ReadFile(folder.PlanPath())
	if err != nil {
		return nil, err
	}
	known := &facts{}
	known.plan, err = plan.Parse(folder.PlanPath(), text)
	if err != nil {
		return nil, err
	}
	known.system, err = folder.System()
	if err != nil {
		return nil, err
	}
	known.course, err = folder.Course()
	if err != nil {
		return nil, err
	}
	return known, nil
}

// cutShort reports whether the run ended, or has got no further than, before its last phase was over.
func (fs *facts) cutShort() bool { return fs.course.Ending != runfolder.Completed }

func (fs *facts) starvation() time.Duration {
	return runfolder.Starvation(fs.system.ElectionTimeout(fs.plan.Cluster.Flags))
}

// demands reports whether the scenario expects a failure. Its author then trusts the system file.
func (fs *facts) demands(f check.Finding) bool {
	return fs.plan.ExpectFail != nil && expected(fs.plan.ExpectFail, f)
}

// promisedFailover returns the longest failover that the file names for the settings of this run.
func (fs *facts) promisedFailover() time.Duration {
	longest := fs.system.Failover
	for _, name := range fs.plan.Cluster.Vary {
		longest = max(longest, fs.system.Vary[name].Failover)
	}
	return time.Duration(longest)
}
