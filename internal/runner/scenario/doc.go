// Package scenario runs scenarios: YAML files that say which cluster to start, how to load it, what to do to it, and what must hold.
// docs/reference/scenario-file.md describes the format.
//
// [Parse] reads a file, or returns a [*yamlfile.Error] with every mistake in it. [Run] carries a scenario out, records it in a folder, and
// judges that folder. [Check] judges a stored folder again. Both return a [Result]: the verdict, the findings behind it, and the faults with
// their effects.
//
// The work is done elsewhere: plan holds a scenario, fault and step its actions, runner carries it out, runfolder stores it, and
// judge makes the verdict.
package scenario
