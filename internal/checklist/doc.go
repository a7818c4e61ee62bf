// Package checklist tries each distinct fault of a system of services, and names the one behind each bug. docs/guides/checklist.md is the manual.
//
// A [listed.Fault] is what is to be tried, and a [listed.Result] what came of it. This is the way of "api → pay: POST /charges: reply lost":
//
//	surveying.go                      starts the system without faults; run.go carries out each run
//	survey/survey.go                  sees that POST /charges is an effect of api
//	survey/list.go                    lists the fault; survey/sites.go adds its calls, and survey/picks.go their tests
//	survey/scrutiny.go                puts the call first whose result a test looks at
//	draft.go                          joins the surveys of all templates
//	since.go                          adds what an earlier list knows, from ../campaign/memory
//	list.go                           hands this shard's faults to the driver, and saves their results
//	listdriver/task.go                makes a task of each site
//	listdriver/choose.go              picks a task for a running copy of the system, by listdriver/level.go and listdriver/order.go
//	listdriver/steps.go               writes its step, which listdriver/copy.go adds to the plan, and driving.go gives to the runner
//	../runner/attempts/attempts.go    lets the suite meet the fault
//	../evidence/attempt/facts.go      collects the facts about the call that was hit
//	../evidence/attempt/verdict.go    decides from these facts what the tests have made of the fault
//	../judge/attempts.go              decides whether that outcome fails, warns or passes
//	look.go                           reads the judged attempts from the run's folder
//	listdriver/round.go               collects the facts of the round at its checkpoint
//	listdriver/conclude.go            chooses the task's outcome from them; listdriver/outcomes.go names each outcome and gives its reason
//	listdriver/decide.go              carries the outcome out, and journal.go writes that decision into decisions.jsonl
//	listdriver/halving.go             searches a round that has gone wrong; listdriver/warnings.go gives each warning its fault
//	listdriver/findings.go            confirms a suspect alone on a new system
//	ended.go                          passes its failure to ../campaign/findings
//	listdriver/entry.go               gives the fault the gravest result of its tasks, by ../campaign/listed/orders.go
//	listpage/marks.go                 gives that result its mark, and listpage/history.go shows its decisions
//
// CONTRIBUTING.md shows how to mend a wrong mark.
package checklist
