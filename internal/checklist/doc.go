// Package checklist tries each distinct fault of a system of services, and names the one behind each bug. docs/guides/checklist.md is the manual.
//
// A [listed.Fault] is what is to be tried, and a [listed.Result] what came of it. This is the way of "api → pay: POST /charges: reply lost":
//
//	run.go                            starts the system without faults
//	survey/survey.go                  sees that POST /charges is an effect of api
//	survey/list.go                    lists the fault; survey/sites.go adds its calls, and survey/picks.go their tests
//	survey/scrutiny.go                puts the call first whose result a test looks at
//	draft.go                          joins the surveys of all templates
//	since.go                          adds what an earlier list knows, from ../campaign/memory
//	list.go                           hands this shard's faults to the driver, and saves their results
//	listdriver/task.go                makes a task of each site
//	listdriver/choose.go              picks a task for a running copy of the system, by listdriver/level.go and listdriver/order.go
//	listdriver/steps.go               writes its step, which listdriver/copy.go adds to the plan, and run.go gives to the runner
//	../runner/attempts/attempts.go    lets the suite meet the fault
//	../evidence/attempt/verdict.go    decides what the tests have made of it
//	look.go                           reads that from the run's folder
//	listdriver/round.go               concludes the round at its checkpoint: the task has survived, is tried again, or is a suspect
//	listdriver/halving.go             searches a round that has gone wrong; listdriver/warnings.go gives each warning its fault
//	listdriver/findings.go            confirms a suspect alone on a new system
//	ended.go                          passes its failure to ../campaign/findings
//	listdriver/task.go                makes the gravest result of the tasks that of the fault
//	listpage/marks.go                 gives that result its mark
package checklist
