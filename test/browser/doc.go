// Package browser tests the report and the live page in a real Chromium: what they print to the console, their layout from phones to
// wide screens, their accessibility by axe-core, and their speed. It also draws Grafana's dashboards with the charts of the report, so
// that one can see them without a Grafana. The scripts for that are in dashboard/.
//
//	go test ./...                        skips if Chromium is not installed
//	go test ./... -pictures DIR          also saves a picture of each view
//	go test ./... -run Views -report F   tests the report in the file F
//	go test ./... -run Dash -answers F   draws the dashboards from F: Prometheus's answers, recorded by the tests in test/monitoring
//
// This is a module of its own so that the main one does not require chromedp.
package browser
