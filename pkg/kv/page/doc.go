// Package page renders a node's status page for browsers: the state of the node and its cluster, and any problems.
//
// In: an [overview.Cluster]. Out: one HTML page with everything in it. Its Content-Security-Policy allows this style and this script
// only, and no other address than the node's.
//
// The script asks for the page again every second, and changes what is different. So nothing flickers, and selected text stays selected.
// If the node does not answer, the page says since when. Without scripts, the browser reloads the page.
package page
