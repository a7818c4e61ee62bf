//go:build linux

package disk

import (
	"whitewater/internal/base/reexec"
	"whitewater/internal/instrument/breakpoint"
	"whitewater/internal/instrument/clock"
	"whitewater/internal/instrument/leakcheck"
	"whitewater/internal/instrument/tracer"
)

// tracerHelpers names all tools of the tracer. They are here because Main is the one call that every program with nodes makes.
func tracerHelpers() []reexec.Helper {
	return tracer.Helpers(map[string]func(*tracer.Loop) tracer.Tool{
		breakpoint.ToolName: breakpoint.NewTool,
		clock.ToolName:      clock.NewTool,
		leakcheck.ToolName:  leakcheck.NewTool,
		repeaterName:        func(l *tracer.Loop) tracer.Tool { return repeater{loop: l} },
	})
}
