package recording

import (
	"slices"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// writePoints records the points that the nodes have passed so far. No verdict depends on them. The caller holds r.mu.
func (r *Recorder) writePoints(c *cluster.Cluster) {
	counts := map[runfolder.Point]int{}
	for point, count := range c.Failpoints().Points() {
		counts[runfolder.Point(point)] = count
	}
	if len(counts) == 0 {
		return
	}
	if err := r.Folder.WritePoints(counts); err != nil {
		r.Log.Warn("the points are not recorded", "err", err)
	}
}

// WriteFunctions records which functions the nodes have called, if the plan has a survey. No verdict depends on them.
func WriteFunctions(s *stage.Stage) {
	reached, err := s.Cluster.Failpoints().Coverage()
	all := runfolder.Functions{Surveys: s.Surveys, Reached: reached}
	switch {
	case err != nil:
		all = runfolder.Functions{Untraced: err.Error()}
	case reached == nil:
		return
	case len(reached) == 0:
		all.Untraced = "the programs name no functions: they are scripts, run on Java, or are stripped"
	}
	if err := s.Folder.WriteJSON(runfolder.FunctionsFile, all); err != nil {
		s.Log.Warn("the functions are not recorded", "err", err)
	}
}

// WriteServices records what a hunt must know about each service. No verdict depends on it.
func WriteServices(s *stage.Stage) {
	if !s.System.Has(system.Services) {
		return
	}
	all := map[string]runfolder.Service{}
	for _, e := range s.Cluster.Endpoints() {
		service := runfolder.Service{Completed: e.HasCompleted()}
		for point := range s.Cluster.Failpoints().PointsOf(e.Role.Name) {
			service.Points = append(service.Points, runfolder.Point(point).String())
		}
		slices.Sort(service.Points)
		all[e.Role.Name] = service
	}
	if err := s.Folder.WriteJSON(runfolder.ServicesFile, all); err != nil {
		s.Log.Warn("the services are not recorded", "err", err)
	}
}
