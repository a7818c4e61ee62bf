// Package campaignfolder owns the files of a hunt or a checklist. It sums them up in a verdict, and merges the folders of shards.
//
//	hunt.json        the Manifest
//	hunt.lock        locked by the process that writes the folder
//	runs.jsonl       one Run on each line
//	checklist.json   the Checklist
//	decisions.jsonl  one decision of the checklist on each line
//	failures/NAME/   one folder for each cause: failure.json, with the scenarios and reports that it names
//	warnings/NAME/   a run with a warning
//	unjudged/NAME/   the last run of a fault that the checklist could not judge
//	runs/NUMBER/     each run of the checklist, if the user has asked for that
//	unknown/CHECK/   the last run that was unknown because of that check
//	work/            what is under way; no result depends on it
//	index.html       the page
//	summary.json     the Summary
//	junit.xml        the verdict for build servers
//
// A writer may be killed at any moment. A reader needs no lock.
package campaignfolder
