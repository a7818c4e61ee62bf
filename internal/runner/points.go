package runner

import (
	"slices"

	"whitewater/internal/cluster"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// writePoints records the points that the nodes have passed so far. No verdict depends on them. The caller holds r.mu.
func (r *recorder) writePoints(c *cluster.Cluster) {
	counts := map[runfolder.Point]int{}
	for point, count := range c.Failpoints().Points() {
		counts[runfolder.Point(point)] = count
	}
	if len(counts) == 0 {
		return
	}
	if err := r.folder.WritePoints(counts); err != nil {
		r.log.Warn("the points are not recorded", "err", err)
	}
}

// writeFunctions records which functions the nodes have called, if the plan has a survey. No verdict depends on them.
func (r *run) writeFunctions() {
	reached, err := r.stage.Cluster.Failpoints().Coverage()
	all := runfolder.Functions{Surveys: r.stage.Surveys, Reached: reached}
	switch {
	case err != nil:
		all = runfolder.Functions{Untraced: err.Error()}
	case reached == nil:
		return
	case len(reached) == 0:
		all.Untraced = "the programs name no functions: they are scripts, run on Java, or are stripped"
	}
	if err := r.record.folder.WriteJSON(runfolder.FunctionsFile, all); err != nil {
		r.stage.Log.Warn("the functions are not recorded", "err", err)
	}
}

// writeServices records what a hunt must know about each service. No verdict depends on it.
func (r *run) writeServices() {
	if !r.o.System.Has(system.Services) {
		return
	}
	all := map[string]runfolder.Service{}
	for _, e := range r.stage.Cluster.Endpoints() {
		s := runfolder.Service{Completed: e.HasCompleted()}
		for point := range r.stage.Cluster.Failpoints().PointsOf(e.Role.Name) {
			s.Points = append(s.Points, runfolder.Point(point).String())
		}
		slices.Sort(s.Points)
		all[e.Role.Name] = s
	}
	if err := r.record.folder.WriteJSON(runfolder.ServicesFile, all); err != nil {
		r.stage.Log.Warn("the services are not recorded", "err", err)
	}
}
