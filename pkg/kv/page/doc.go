// Package page renders a node's status page for browsers: the state of the node and its cluster, and any problems.
//
// In: an [overview.Cluster]. Out: one self-contained HTML page. Its Content-Security-Policy allows only the page's own style and script,
// and connections only to the node.
//
// The script asks for the page again every second, and changes what is different. So nothing flickers, and selected text stays selected.
// If the node does not answer, the page shows the age of its data. With scripts disabled, the browser reloads the whole page.
package page
