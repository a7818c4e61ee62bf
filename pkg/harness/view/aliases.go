package view

import (
	"whitewater/internal/check"
	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

type (
	ChangedFile   = view.ChangedFile
	Check         = view.Check
	Command       = view.Command
	Contradiction = view.Contradiction
	Cycle         = view.Cycle
	Election      = view.Election
	Event         = view.Event
	Execution     = view.Execution
	Fault         = view.Fault
	Line          = view.Line
	Link          = view.Link
	LostWrite     = view.LostWrite
	Message       = view.Message
	Moment        = view.Moment
	Node          = view.Node
	Operation     = view.Operation
	Point         = view.Point
	Printed       = view.Printed
	Program       = view.Program
	Range         = view.Range
	Request       = view.Request
	RequestKind   = view.RequestKind
	Requests      = view.Requests
	Run           = view.Run
	Sequence      = view.Sequence
	Skip          = view.Skip
	Span          = view.Span
	Step          = view.Step
	Trail         = view.Trail
)

const (
	Down    = view.Down
	Running = view.Running
)

var ErrNoRun = view.ErrNoRun

func ChangedFiles(r runfolder.Result, failure check.Finding) (all []ChangedFile) {
	return view.ChangedFiles(r, failure)
}

func Happened(f check.Fault, nodes []string) (begin, end string) { return view.Happened(f, nodes) }

func History(dir string) (operations []load.Operation, start int64, err error) {
	return view.History(dir)
}

func Leading(findings []check.Finding) int { return view.Leading(findings) }

func Named(f check.Finding, story string) string { return view.Named(f, story) }

func Read(dir string) (*Run, error) { return view.Read(dir) }
