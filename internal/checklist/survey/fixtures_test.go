package survey_test

import (
	"testing"

	"whitewater/internal/checklist/checklisttest"
)

func TestList_KnowsTheFixturesOfTheTests(t *testing.T) {
	seeds := checklisttest.Connection("clients", "db", "INSERT INTO carts")
	call := checklisttest.Connection("clients", "pay", "POST /refunds")
	shop, _ := listOf(checklisttest.Repertoire(t), checklisttest.Passes(3, append(checklisttest.Shop(), seeds, call)...))
	fixtures := 0
	for _, i := range shop {
		if i.IsAtFixture != (i.Place == "clients → db") {
			t.Errorf("%s: at a fixture is %v", i.Name(), i.IsAtFixture)
		}
		if i.IsAtFixture {
			fixtures++
		}
	}
	alone, _ := listOf(checklisttest.Repertoire(t), checklisttest.Passes(3, seeds))
	if fixtures == 0 || alone[0].Place != "clients → db" || alone[0].IsAtFixture {
		t.Errorf("the shop has %d faults at fixtures, and a store that only tests use has %+v", fixtures, alone[0])
	}
}
