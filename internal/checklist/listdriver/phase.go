package listdriver

import (
	"whitewater/internal/campaign/listed"
	"whitewater/internal/trial"
)

// phase is how far a task has got in a round.
//
//	idle → running → made → idle, with a result or for another round
//	          ↓        ↓
//	      passedOn → wrongButKnown → idle
type phase int

const (
	idle          phase = iota // it is in no round: it waits for one, or has its result
	running                    // its steps have not ended
	passedOn                   // the next task of its fault may follow, but no record shows this one
	made                       // it only waits for its checkpoint
	wrongButKnown              // likewise, after a wrong result that the user knows
)

// suspicion is why a task is tried apart from the others. It is zero for a task that is no suspect.
type suspicion struct {
	part      int            // equal for the suspects that are tried together, later ones first; 0: it is no suspect
	search    *search        // the last that has made it a suspect; may be nil
	wrong     *trial.Symptom // of its attempt, until that is confirmed
	isDoubted bool           // its wrong result keeps a hunt from passing, even if nothing confirms it
}

func (s suspicion) isSuspect() bool { return s.part > 0 }

func (s suspicion) isSoughtForFailure() bool { return s.search != nil && !s.search.isOfWarning() }

// isHalved reports whether the task is a suspect for the failure of a checkpoint.
func (s suspicion) isHalved() bool { return s.isSuspect() && s.wrong == nil && s.isSoughtForFailure() }

func (t *task) isOpen() bool { return t.Standing == listed.Untried && t.entry.isOpen() }

func (t *task) hasSurvived() bool { return t.Standing == listed.Survived }

func (t *task) isBusy() bool { return t.phase != idle }

// isFree reports whether the task is in no round, and no suspect.
func (t *task) isFree() bool { return !t.isBusy() && !t.isSuspect() }

func (t *task) isUnconfirmed() bool { return t.isOpen() && t.wrong != nil }

func (t *task) awaitsCheckpoint() bool { return t.phase == made || t.phase == wrongButKnown }

func (t *task) isToBeMade() bool { return t.isOpen() && !t.awaitsCheckpoint() }

// endSteps says that its copy has carried out the steps of the task. One that is settled by now stays out of the round.
func (t *task) endSteps(isMade bool) {
	switch {
	case !t.isBusy():
	case isMade:
		t.phase = made
	default:
		t.phase = passedOn
	}
}
