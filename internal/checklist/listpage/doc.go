// Package listpage shows a checklist: its marks, their evidence and its findings, as parts of a page, as lines in a terminal, and as results
// for a JUnit file. Package campaignview puts these parts among those that a hunt has too.
package listpage
