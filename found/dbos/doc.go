// Command dbos is the smallest application on DBOS Transact for Go, with its default settings. system.yaml is its system file.
//
// POST /jobs/ID puts a workflow of one step into a queue. Status 200 says that DBOS has accepted it.
package main
