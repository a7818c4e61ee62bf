// Package campaignview shows what a hunt or a checklist has found: as one page without scripts, as a live line and last lines in a terminal,
// and as results for a JUnit file. All but the live line know a campaign only from its folder. The checklist's parts come from package listpage.
//
// Lists and texts are cut at fixed lengths, so the size of the page does not depend on the number of runs. The folder has the rest.
package campaignview
