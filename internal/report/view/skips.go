package view

import (
	"fmt"
	"strings"
	"time"

	"whitewater/pkg/harness/record"
)

// Skip is a part of the run in which more time passed for the programs. All times of a Run are true ones, so it takes little room.
type Skip struct {
	Range
	Skipped time.Duration `json:"skipped"`
	Text    string        `json:"text"`
}

func (r *reader) skips() {
	for _, s := range r.course.Skips {
		text := fmt.Sprintf("%s passed for the programs in %s", spell(s.Length()), seconds(time.Duration(s.To-s.From)))
		text += map[string]string{record.SkipForCheck: ", while a check waited", record.SkipForTimeouts: ", more than their longest timeout"}[s.For]
		if s.Skipped > 0 {
			r.run.Skips = append(r.run.Skips, Skip{Range{r.since(s.From), r.since(s.To)}, s.Skipped, text})
		}
	}
}

// ProgramTime returns a time of the run as the programs saw it, as in "1 h 6 min 12 s"; "" if that is the true time. Within a skip, it is an
// estimate.
func (r Run) ProgramTime(at time.Duration) string {
	own := at
	for _, s := range r.Skips {
		if at > s.From {
			own += time.Duration(float64(s.Skipped) * min(1, float64(at-s.From)/float64(s.To-s.From)))
		}
	}
	if own == at {
		return ""
	}
	return spell(own)
}

func spell(d time.Duration) string {
	if d < time.Minute {
		return seconds(d)
	}
	text := strings.NewReplacer("h", " h ", "m", " min ", "s", " s").Replace(d.Round(time.Second).String())
	return strings.TrimSuffix(strings.TrimSuffix(text, " 0 s"), " 0 min")
}
