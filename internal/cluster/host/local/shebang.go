package local

import (
	"io"
	"os"
	"regexp"
)

// shebangSize is how much of a script's first line Linux reads.
const shebangSize = 256

// crInShebang matches a first line whose carriage return becomes part of the interpreter's name. After an option it can be harmless, as for Perl.
var crInShebang = regexp.MustCompile(`^#![ \t]*(\S*/env[ \t]+)?[^-\s]\S*\r\n`)

// hasCRInShebang reports whether a program is a script that cannot start because of its line ends.
func hasCRInShebang(path string) bool {
	file, err := os.Open(path)
	if err != nil {
		return false // a program need not be readable
	}
	defer file.Close()
	start, err := io.ReadAll(io.LimitReader(file, shebangSize))
	return err == nil && crInShebang.Match(start)
}
