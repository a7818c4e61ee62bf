package campaign

import (
	"math/rand/v2"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

func TestFunctions_FavourTheRoleAndTheUntried(t *testing.T) {
	k, dice := newKnowledge(), stage.Dice{Rand: rand.New(rand.NewPCG(1, 1))}
	for _, rare := range []string{"a", "b", "c"} {
		k.functions.learn(&runfolder.Functions{Surveys: []runfolder.Survey{
			{Step: "survey-leader", Called: []string{"encode", "replicate", rare}}, {Step: "survey-follower", Called: []string{"encode"}},
		}})
	}
	drawn := map[string]int{}
	for range 60 {
		name := k.Known().Functions.Draw(dice, "leader")
		drawn[name]++
		k.tried(runfolder.FunctionPoint(name).String())
	}
	if len(drawn) != 2 || drawn["encode"] == 0 || drawn["replicate"] < 3*drawn["encode"] {
		t.Errorf("seed 1 has drawn %v", drawn)
	}
}

func TestFunctions_RecordOnlyNews(t *testing.T) {
	k := newKnowledge()
	k.recall(campaignfolder.Run{Functions: &campaignfolder.Functions{New: campaignfolder.Coverage{"p": {"a": true, "b": false, "c": false}}}})
	got := k.functions.learn(&runfolder.Functions{Reached: campaignfolder.Coverage{"p": {"a": false, "b": true, "c": false}}}).New["p"]
	if len(got) != 1 || !got["b"] {
		t.Errorf("the record has %v", got)
	}
	if k.functions.served = true; k.Known().SurveyChance == 0 {
		t.Error("no plan has a survey")
	}
	if k.functions.learn(&runfolder.Functions{Untraced: "forbidden"}); k.Known().SurveyChance != 0 {
		t.Error("surveys go on without a tracer")
	}
}
