// Command go-workflows is the smallest application on go-workflows with Redis, with its default settings. system.yaml is its system file.
//
// POST /jobs/ID runs a workflow of one activity. Status 200 says that it has completed.
package main
