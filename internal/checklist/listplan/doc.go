// Package listplan makes the plan of a checklist's run. Unlike that of a hunt, it leaves nothing to chance.
package listplan
