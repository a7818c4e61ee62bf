//go:build linux

package diskfault

import (
	"whitewater/internal/breakpoint"
	"whitewater/internal/clock"
	"whitewater/internal/leakcheck"
	"whitewater/internal/reexec"
	"whitewater/internal/tracer"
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
