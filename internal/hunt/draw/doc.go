// Package draw makes the plans of a hunt from seeds. It knows a system only from its file, and from what earlier runs have reached.
//
// A plan is drawn in two stages. Its style (style.go) leaves out most kinds of faults, waits and operations, as swarm testing does: a bug
// that needs three partitions in a row is rare among all faults, and common among partitions. Its timeline (timeline.go) then begins and
// ends episodes of these faults, with waits between them (waits.go): freely, in pairs (pair.go), around a cut that moves (rotate.go), or
// as one crash that repeats (loop.go). Each fault draws its own parameters: see [stage.Move].
//
// In a pair, a fault comes while another node is cut off, so that the nodes disagree. When the cut moves from one minority to the next, the
// one node that both majorities share crashes, loses power or has a file damaged. After damage, other nodes are often killed for a while,
// so that the damaged copy is used. In a loop, a node falls behind ten times, and is killed after the same sync while it catches up.
//
// Other plans let a node get worse before it fails (ail.go), or end with almost no load (lull.go). Besides faults, an episode can be a row
// of restarts (restarts.go) or an action (actions.go). The data and the habits of clients are drawn apart from all that (data.go).
//
// If the system names its longest time-out, some plans have faults that outlast it (long.go).
//
// The patterns apply to voters, whichever kind of file describes them (scope.go). Unlike services have no majority, so plans for them only
// mix episodes, and aim at each service by its name (services.go). Many of them try faults at single requests (requests.go),
// the least worn first (wear.go).
//
// No plan may accuse a sound system. So each has best_effort, demands progress only after its last fault, and has only faults that the
// system's file promises to survive: see package repertoire.
package draw
