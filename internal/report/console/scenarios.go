package console

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
)

// Scenarios are what the page can run. Each runs on a cluster of its own.
type Scenarios struct {
	All     []*plan.Plan // if empty, the page offers no scenarios
	Command string       // shell command that runs a scenario, without the scenario's name, such as "bin/harness run"

	// Run runs a scenario. It must pass watch as runner.Options.Watch.
	Run func(ctx context.Context, s *plan.Plan, watch func(runner.Live) (runner.Observer, error)) (runfolder.Result, error)
}

// phases describes what a run does before and after the steps of its scenario.
var phases = map[string]string{
	"start":   "Its nodes start.",
	"recover": "All faults are over. The nodes catch up.",
	"final":   "Every key is read once more.",
	"judge":   "Its nodes have ended. The checks judge what they did.",
}

// player runs one scenario at a time.
type player struct {
	scenarios Scenarios
	offers    []Offer // what the page shows of each scenario
	system    *system.System
	feed      *feed       // sends states to the page that shows the run
	tell      func(Event) // adds an event to the console's main page

	mu      sync.Mutex         // guards the fields below
	run     *Run               // nil: none yet
	file    string             // text of the run's scenario file
	stop    context.CancelFunc // nil: none yet
	ended   chan struct{}      // closed when the run has ended
	seen    State              // the last observed state of the run's nodes
	nodes   *observer          // observes the run's nodes; nil: they are not running
	faults  []check.Fault      // faults that the page has already shown as events
	reports map[string]string  // paths of all reports, by the secret part of their address
}

func newRunner(s Scenarios, sys *system.System, tell func(Event)) *player {
	r := &player{scenarios: s, system: sys, feed: newFeed(), tell: tell, reports: map[string]string{}}
	for _, one := range s.All {
		r.offers = append(r.offers, Offer{Name: one.Name, Text: one.Summary(), Planted: one.Cluster.Mutant != ""})
	}
	r.publishLocked()
	return r
}

// find returns a scenario that can be started now.
func (r *player) find(name string) (*plan.Plan, error) {
	i := slices.IndexFunc(r.scenarios.All, func(s *plan.Plan) bool { return s.Name == name })
	if i < 0 {
		return nil, refuse(http.StatusNotFound, "no scenario is called %q: the state lists those that can run here", name)
	}
	if running := r.running(); running != "" {
		return nil, refuse(http.StatusConflict, "%s still runs: stop it, or wait for its end", running)
	}
	return r.scenarios.All[i], nil
}

// running returns the name of the scenario that runs, or "".
func (r *player) running() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.run == nil || r.run.Now == "" {
		return ""
	}
	return r.run.Name
}

// start starts a scenario and returns at once.
func (r *player) start(s *plan.Plan, how Shown) {
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan struct{})
	r.mu.Lock()
	defer r.mu.Unlock()
	r.run = &Run{Name: s.Name, Text: strings.Join(strings.Fields(s.Description), " "), Now: phases["start"], Shown: how}
	r.file, r.stop, r.ended, r.seen = string(s.Source()), stop, ended, State{}
	r.publishLocked()
	go func() {
		defer close(ended)
		defer stop()
		r.end(r.scenarios.Run(ctx, s, r.watch))
	}()
}

// halt ends the run, and waits until its processes have ended.
func (r *player) halt() {
	r.mu.Lock()
	stop, ended := r.stop, r.ended
	r.mu.Unlock()
	if stop != nil {
		stop()
		<-ended
	}
}

// tellFaults adds an event for each fault that has begun or ended since the last call.
func (r *player) tellFaults(faults []check.Fault) {
	for i, f := range faults {
		begin, end := view.Happened(f, r.nodes.cluster.Nodes())
		if i >= len(r.faults) {
			r.nodes.history.add(Event{At: time.Now(), Text: begin})
		}
		if f.To != 0 && (i >= len(r.faults) || r.faults[i].To == 0) {
			r.nodes.history.add(Event{At: time.Now(), Text: end})
		}
	}
	r.faults = faults
}

// watched observes the nodes of a run until they end.
type watched struct {
	*observer
	runner *player
}

// Progress notes the current step and new faults.
func (w watched) Progress(p stage.Progress) {
	r := w.runner
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.nodes != w.observer { // the nodes that w observed have ended
		return
	}
	r.run.Line, r.run.Now = p.Line, phases[p.Phase]
	if p.Line > 0 {
		line, _, _ := strings.Cut(strings.Split(r.file, "\n")[p.Line-1], " #")
		r.run.Now = strings.TrimLeft(line, " -")
	}
	r.tellFaults(p.Faults)
	r.publishLocked()
}

// Close ends the observation.
func (w watched) Close() {
	w.observer.Close()
	r := w.runner
	r.mu.Lock()
	defer r.mu.Unlock()
	r.nodes, r.run.Line, r.run.Now = nil, 0, phases["judge"]
	r.publishLocked()
}

// watch observes the nodes of the run until they end.
func (r *player) watch(l runner.Live) (runner.Observer, error) {
	o, err := newObserver(r.system, l.Cluster, l.Proxy)
	if err != nil {
		return nil, err
	}
	o.Use(l.Load)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.seen.Nodes != nil {
		o.history.add(Event{At: time.Now(), Text: "The previous try had no verdict, for example because this machine was busy. This try uses new nodes."})
	}
	r.nodes, r.faults = o, nil
	o.observe(func(s *State) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.seen = *s
		r.publishLocked()
	})
	return watched{o, r}, nil
}

// end notes the result of the run.
func (r *player) end(result runfolder.Result, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.run.Now, r.run.Line = "", 0
	r.run.Verdict, r.run.Story = verdictOf(r.run.Name, result, err)
	if r.run.Report = result.Report; result.Report != "" {
		secret := rand.Text()
		r.reports[secret] = result.Report
		r.run.Link = "report/" + secret
	}
	r.publishLocked()
	r.tell(Event{At: time.Now(), Text: r.run.Story})
}

// verdictOf returns the verdict of a run in words.
func verdictOf(name string, result runfolder.Result, err error) (Tone, string) {
	story := cmp.Or(result.Story, result.Summary)
	switch {
	case err != nil:
		return Degraded, fmt.Sprintf("%s could not run: %v", name, err)
	case result.Interrupted:
		return Degraded, name + " was stopped before its end."
	case result.Verdict == check.Pass && result.Caught != nil:
		return Good, name + ": the planted bug was found. " + story
	case result.Verdict == check.Pass:
		return Good, name + " passed. " + story
	case result.Verdict == check.Fail:
		return Bad, name + " failed. " + story
	}
	return Degraded, name + ": " + story
}

// last returns the newest run, or nil.
func (r *player) last() *Run {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.run == nil {
		return nil
	}
	run := *r.run
	return &run
}

// publishLocked sends the state of the run to its pages.
func (r *player) publishLocked() {
	s := r.seen
	s.At, s.Actions, s.Faults, s.Spare = time.Now(), []string{}, nil, ""
	if s.Nodes == nil {
		s.Nodes = []Node{} // the page needs [] in JSON, not null
	}
	s.Problems = slices.Clone(s.Problems)
	for i := range s.Problems {
		s.Problems[i].Remedy = nil
	}
	switch {
	case r.run == nil:
		s.Tone, s.Headline = "none", "No scenario has run yet."
	case r.run.Now == "":
		s.Tone, s.Headline, s.Problems = r.run.Verdict, r.run.Story, nil
	default:
		s.Actions = []string{StopScenario}
		if r.nodes == nil {
			s.Tone, s.Headline, s.Problems = "none", r.run.Now, nil
		}
	}
	if r.run != nil {
		run := *r.run
		run.File, s.Run = r.file, &run
	}
	r.feed.publish(&s)
}

// reportPolicy lets a report run scripts, but gives it no access to the console. The policy inside the report limits which scripts run.
const reportPolicy = "sandbox allow-scripts; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// serveReport serves a report to everyone who knows its address. A browser cannot send the token with a link.
func (r *player) serveReport(w http.ResponseWriter, request *http.Request) {
	r.mu.Lock()
	path := r.reports[request.PathValue("secret")]
	r.mu.Unlock()
	if path == "" {
		fail(w, refuse(http.StatusNotFound, "this link is unknown, or older than the cluster's last start: open report.html in the folder of the run"))
		return
	}
	w.Header().Set("Content-Security-Policy", reportPolicy)
	http.ServeFile(w, request, path)
}

// planScenario returns the task that starts or stops a scenario.
func (c *Console) planScenario(a Action) (task, error) {
	if a.Do == StopScenario {
		name := c.runner.running()
		if name == "" {
			return task{}, refuse(http.StatusConflict, "no scenario runs")
		}
		return task{Result: Result{name + " was stopped.", c.options.Shell.action(a)}, run: func(context.Context) error {
			c.runner.halt()
			return nil
		}}, nil
	}
	s, err := c.runner.find(a.Scenario)
	if err != nil {
		return task{}, err
	}
	how := c.options.Shell.action(a, c.runner.scenarios.Command+" "+s.Name)
	return task{Result: Result{"The scenario " + s.Name + " runs on a cluster of its own.", how}, run: func(context.Context) error {
		c.runner.start(s, how)
		return nil
	}}, nil
}
