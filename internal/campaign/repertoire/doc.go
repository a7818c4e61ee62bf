// Package repertoire says what a checklist or a hunt may do to a system. No plan may accuse a sound system, so both choose their faults from it.
//
// choice.go reads the user's --faults. repertoire.go says which kinds of faults are left, and why the others are not. aims.go says which
// actions are fair at the requests that a run has shown, and lengths.go how long they last. plan.go has what all plans have in common.
// known.go has the further targets that earlier runs have shown.
package repertoire
