package fault

import (
	"math/rand/v2"
	"strings"
	"testing"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/plan/stage"
)

func TestPower_DrawsOutcomes(t *testing.T) {
	for text, want := range map[string]int{"power: all": 1, "power: {of: all, keep: [torn, zeros]}": 2, "power: {of: all, keep: any, in_sync: true, hang: 1s}": 5} {
		written, err := yamlfile.Write(map[string]any{"power": parsed[*Power](t, text)})
		if err != nil {
			t.Fatal(err)
		}
		p := parsed[*Power](t, string(written))
		draw, drawn := p.draw(rand.New(rand.NewPCG(1, 1))), map[disk.Outcome]bool{}
		for range 100 {
			outcome, _ := draw()
			drawn[outcome] = true
		}
		if len(drawn) != want || p.Selector.String() != "all" || p.InSync != strings.Contains(text, "in_sync") || p.InSync != (p.Hang > 0) {
			t.Errorf("%s was written as %s, and draws %v", text, written, drawn)
		}
	}
}

func TestDoubtLoss(t *testing.T) {
	for want, loss := range map[string]disk.Loss{
		"has written no file": {Unused: true},
		"writes to /n1/db":    {Outside: []string{"/n1/db"}},
		"32-bit":              {NotObserved: []string{"32-bit calls"}},
	} {
		if err := doubtLoss("n1", loss); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v", loss, err)
		}
	}
	if err := doubtLoss("n1", disk.Loss{}); err != nil {
		t.Errorf("a node that had synced everything: %v", err)
	}
}

func TestForgiveUnused(t *testing.T) {
	for name, c := range map[string]struct {
		other           disk.Loss
		effect, doubted bool
	}{
		"nobody wrote":      {disk.Loss{Unused: true}, false, false},
		"one wrote":         {disk.Loss{}, true, false},
		"one wrote outside": {disk.Loss{Unused: true, Outside: []string{"/db"}}, true, true},
	} {
		e, losses := &stage.Entry{}, map[string]disk.Loss{"n1": {Unused: true}, "n2": c.other}
		e.MinEffect = map[string]float64{}
		forgiveUnused(e, losses)
		if doubt := doubtLoss("n2", losses["n2"]); e.HadEffect() != c.effect || (doubt != nil) != c.doubted || doubtLoss("n1", losses["n1"]) != nil {
			t.Errorf("%s: it demands %v, and the doubt is %v", name, e.MinEffect, doubt)
		}
	}
}
