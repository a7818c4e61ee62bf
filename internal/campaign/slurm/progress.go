package slurm

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"unicode"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
)

// Progress counts the runs or the faults in the shards' folders while they grow.
type Progress struct {
	job     *Job
	offsets map[int]int64 // by task
	runs    int
	causes  map[string]bool
}

// NewProgress returns a Progress that has counted nothing yet.
func NewProgress(j *Job) *Progress {
	return &Progress{job: j, offsets: map[int]int64{}, causes: map[string]bool{}}
}

// Look reads the folders. It returns how much is done, and a text about the failures and the tasks, which changes less often.
func (p *Progress) Look(tasks []Task) (done, state string) {
	var failures string
	if p.job.IsChecklist {
		done, failures = p.countFaults()
	} else {
		done, failures = p.countRuns()
	}
	return done, failures + "; " + countTasks(tasks)
}

func countTasks(tasks []Task) string {
	var waiting, active, ended int
	var reason string
	for _, t := range tasks {
		switch {
		case t.Waits():
			waiting++
			if t.Reason != "" && t.Reason != "None" {
				reason = " (" + t.Reason + ")"
			}
		case t.Ended():
			ended++
		default:
			active++
		}
	}
	return fmt.Sprintf("tasks: %d running, %d ended, %d waiting%s", active, ended, waiting, reason)
}

// countFaults leaves out the shards that have no list yet.
func (p *Progress) countFaults() (done, failures string) {
	var all campaignfolder.Checklist
	for task := 1; task <= p.job.Tasks; task++ {
		list, err := (&campaignfolder.Folder{Dir: p.job.ShardDir(task)}).Checklist()
		if err == nil && list != nil {
			all.Entries = append(all.Entries, list.Entries...)
		}
	}
	return fmt.Sprintf("faults: %d of %d tried", all.Tried(), all.Size()), fmt.Sprint("failed: ", all.Count(listed.Failed))
}

func (p *Progress) countRuns() (done, failures string) {
	for task := 1; task <= p.job.Tasks; task++ {
		p.read(task)
	}
	return fmt.Sprint("runs: ", p.runs), fmt.Sprint("distinct failures: ", len(p.causes))
}

// read ignores a folder that cannot be read. The merge reports it.
func (p *Progress) read(task int) {
	runs, next, _ := (&campaignfolder.Folder{Dir: p.job.ShardDir(task)}).RunsFrom(p.offsets[task])
	p.offsets[task] = next
	p.runs += len(runs)
	for _, r := range runs {
		if r.Verdict == check.Fail && !r.Known {
			p.causes[r.Cause] = true
		}
	}
}

// Obstacle says why tasks will never begin, and what to do. It returns "" if they only wait for their turn.
func (j *Job) Obstacle(tasks []Task) string {
	isTooLong := func(t Task) bool { return t.Waits() && t.Reason == "PartitionTimeLimit" }
	if !slices.ContainsFunc(tasks, isTooLong) {
		return ""
	}
	return fmt.Sprintf("the job asks for %s, which its partition does not allow: press Ctrl-C, and lower --for, "+
		"or set SBATCH_TIMELIMIT or SBATCH_PARTITION", j.length())
}

// Troubles returns a line for each way in which tasks ended without a verdict, with the end of one of their logs.
func (j *Job) Troubles(tasks []Task) []string {
	var order []string
	numbers := map[string][]int{}
	for _, t := range tasks {
		trouble := t.Trouble()
		if trouble == "" {
			continue
		}
		if numbers[trouble] == nil {
			order = append(order, trouble)
		}
		numbers[trouble] = append(numbers[trouble], t.Number)
	}
	var lines []string
	for _, trouble := range order {
		each := "the task of "
		if len(numbers[trouble]) > 1 {
			each = "each task of "
		}
		line := each + campaignfolder.NameShards(numbers[trouble]) + " " + trouble
		log := j.Log(numbers[trouble][0])
		if last := lastLine(log); last != "" {
			line += "; " + log + " ends with: " + last
		}
		lines = append(lines, line)
	}
	return lines
}

// lastLine returns the printable end of a file, or "" if it cannot be read.
func lastLine(path string) string {
	const most = 1000
	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close()
	_, _ = file.Seek(-most, io.SeekEnd) // a shorter file is read from its start
	end, _ := io.ReadAll(io.LimitReader(file, most))
	text := strings.TrimSpace(string(end))
	return strings.Join(strings.FieldsFunc(text[strings.LastIndexByte(text, '\n')+1:], func(r rune) bool { return !unicode.IsPrint(r) }), " ")
}
