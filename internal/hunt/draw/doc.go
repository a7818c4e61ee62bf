// Package draw makes the plans of a hunt from seeds. It knows a system only from its file, and from what earlier runs have reached.
//
// A plan is drawn in two stages. Its style (style.go) leaves out most kinds of faults, waits and operations, as swarm testing does: a bug
// that needs three partitions in a row is rare among all faults, and common among partitions. Its timeline (timeline.go) then begins and
// ends episodes of these faults (moves.go), with waits between them (waits.go): freely, in pairs (pair.go), around a cut that
// moves (rotate.go), or as one crash that repeats (loop.go).
//
// No plan may accuse a sound system. So each has best_effort, demands progress only after its last fault, and has only faults that the
// system's file promises to survive.
package draw
