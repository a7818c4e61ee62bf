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
		line := string(buffer)
		go func() {
			runtime.GC()
			if line == "a\n" {
				line = leaf(line)
			}
			new(Log).Append(line)
		}()
	}
}
