// Command generate writes Whitewater's Grafana dashboards to ../dashboards:
//
//	go run .
//
// Each dashboard is a table of rows and panels in a file of its own (elections.go, …). The output is JSON in the classic model,
// which every Grafana since version 10 can load. The files are committed, and a test fails if they differ from the tables.
//
// Tests hold every dashboard to these rules: a fixed uid; the variables datasource, cluster and node; every query uses
// ${datasource}; every panel has a unit and a description; no range depends on the scrape interval; no two panels have the same
// query; series get their colours by position.
//
// This is a module of its own, so the programs do not depend on Grafana's SDK. The tests in test/monitoring verify the queries against a
// running cluster.
package main
