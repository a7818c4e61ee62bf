package page

import (
	"io"

	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/report/page"
	"whitewater/internal/report/view"
)

type (
	Entry = page.Entry
	Index = page.Index
	Sweep = page.Sweep
)

func Style() string { return page.Style() }

func Write(w io.Writer, run *view.Run) error { return page.Write(w, run) }

func WriteIndex(w io.Writer, index Index) error { return page.WriteIndex(w, index) }

func WriteSweep(w io.Writer, s Sweep) error { return page.WriteSweep(w, s) }
