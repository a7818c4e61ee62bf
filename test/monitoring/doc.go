// Package monitoring tests the dashboards and the alerts in deploy/, without a Grafana. It is a module of its own, because the parser of
// PromQL brings all the requirements of Prometheus.
//
// Every expression must parse, and use only metrics and labels that a cluster exports. With an installed Prometheus, every panel must show
// data for a cluster whose leaders are killed and whose network is disturbed, and a browser draws it. Every alert fires in
// deploy/prometheus/rules_test.yml, and most do on a real cluster, too.
//
//	go test -C test/monitoring
//	go test -C test/monitoring -run TestPanels -pictures /tmp/dashboards
package monitoring
