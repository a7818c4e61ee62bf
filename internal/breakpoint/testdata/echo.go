// Each line of input starts a goroutine that prints it. It passes a function that the line chooses.
package main

import (
	"os"
	"runtime"
)

type Log struct{}

//go:noinline
func (*Log) Append(line string) { os.Stdout.WriteString(line) }

//go:noinline
func leaf(line string) string { return line }

//go:noinline
func unused() { println() }

func main() {
	for buffer := make([]byte, 2); ; {
		if n, _ := os.Stdin.Read(buffer); n == 0 {
			return
		} else if n == 1 {
			unused()
		}
		go func(line string) {
			runtime.GC()
			if line == "a\n" {
				line = leaf(line)
			}
			new(Log).Append(line)
		}(string(buffer))
	}
}
