// Package txn judges histories of transactions by the dependencies between them, after Adya's thesis and the paper on Elle.
//
// Every value is written once to its key, so a read names its writer. lists.go and registers.go take the keys one by one, report what
// is wrong with a single key, and add dependencies to a graph. order.go adds the order of clients and of real time. search.go looks for
// cycles, and explain.go puts them into words. A model (model.go) is a set of forbidden anomalies.
//
// Reads of a register do not show the order of its writes. For each model, infer.go, reach.go and flow.go add the orders that it
// demands, and proof.go explains a cycle that needs them. guarantee.go judges by what is weaker than the models, such as read atomic.
//
// Whether the graph has a forbidden cycle is decided exactly. Only the search for the shortest example, and for a G-single among
// G-nonadjacent cycles, has a limit. The inferred order of a register is incomplete: it misses under 1 % of small invalid histories.
//
// A transaction of unknown outcome has no reads and precedes nothing in time. So it is on a cycle only if another one saw its write.
package txn
