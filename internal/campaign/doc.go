// Package campaign makes many runs of one system on all cores, within the user's time, and records them in a folder. A checklist and a hunt
// each give it their [Work]. The runs pause while package findings works on a failure.
package campaign
