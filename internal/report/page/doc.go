// Package page writes the report of a run: one HTML file that needs neither a network nor a server.
//
// In: a [view.Run]. Out: a page whose first part is plain HTML, so that it can be read and printed without scripts. The charts are drawn
// by scripts from the run's data, which is in the page as compressed JSON.
//
//   - Whatever a process has printed is shown as text. html/template escapes it, and the scripts never write HTML.
//   - The Content-Security-Policy allows the page's own script and style by their hashes, and nothing else.
//
// After a change in assets/, go generate bundles the scripts again. It needs no Node: esbuild is a Go module, which only the nested module
// in generate/ requires. TestBundle_Fresh notices a stale bundle.
package page
