package report

import (
	"io"
	"os"

	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
)

type (
	Style    = terminal.Style
	Terminal = terminal.Terminal
)

func NewTerminal(out io.Writer, style Style) *Terminal { return terminal.NewTerminal(out, style) }

func StyleOf(out *os.File, getenv func(string) string) Style { return terminal.StyleOf(out, getenv) }

func WriteJUnit(w io.Writer, results []runfolder.Result) error {
	return terminal.WriteJUnit(w, results)
}

func WriteMarkdown(w io.Writer, results []runfolder.Result, where string) error {
	return terminal.WriteMarkdown(w, results, where)
}
