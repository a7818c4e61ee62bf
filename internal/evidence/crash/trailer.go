package crash

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// perlFrame matches what Perl adds below the message of die, croak or confess.
	perlFrame = regexp.MustCompile(`^\s+at .+ line \d+|^\t.* called at .+ line \d+|^\t\.\.\.(propagated|caught) at |` +
		`^(Compilation failed in require|BEGIN failed--compilation aborted) at `)

	// exceptionFrame matches a frame below an exception whose message begins or ends with the name of its class.
	exceptionFrame = regexp.MustCompile(strings.Join([]string{
		`^\s+at \S.*(\)|:\d+|:line \d+)( \{| ~?\[.*\])?$`,       // Java, JavaScript and .NET
		`^\s+from \S+:\d+(:in |$)`,                              // Ruby
		`^#\d+ (\{main\}|\S+\(\d+\): |\[internal function\]: )`, // PHP
	}, "|"))

	// stackLine matches a frame of a stack, or a remark that a runtime prints below an error. Such a line never says what went wrong.
	stackLine = regexp.MustCompile(strings.Join([]string{
		perlFrame.String(), exceptionFrame.String(), pyFrame.String(), goPlace.String(), goStack.String(), erlangDump.String(),
		`^\s+\.\.\. \d+ (more|common frames omitted|levels\.\.\.)$`,        // Java and Ruby
		`^Node\.js v\d|^\(Use .node --trace-uncaught`,                      // Node.js
		`^\s*--- End of .* ---$`,                                           // .NET
		`^(PHP )?Stack trace:$|^\s+thrown in .+ on line \d+$|^PHP +\d+\. `, // PHP
		`^(?i:stack backtrace):$|^note: .*RUST_BACKTRACE`,                  // Rust
		`^\s+\d+: (\S+::\S+|_\w+|main|<unknown>)$`,                         // Rust
		`^\s+in (function|call from|operator) `,                            // Erlang
		`^\s+(\(.+\) )?\S+\.(exs?|erl):\d+: `,                              // Elixir
	}, "|"))

	erlangDump = regexp.MustCompile(`^Crash dump is being written to: `)
	// goRunStatus matches the last line of go run. It follows any output, so it is no sign of a stack.
	goRunStatus = regexp.MustCompile(`^exit status \d+$`)
	// goPlace matches the second line of a frame of Go. The first one has the function.
	goPlace = regexp.MustCompile(`^\t\S+\.(go|s):\d+`)
	// exceptionName matches the first line of a message that may have several.
	exceptionName = regexp.MustCompile(`^(Exception in thread ".*" |Unhandled exception\. |Caused by: )?[\w.$]*(Exception|Error)( \[\w+\])?: |` + oneLine.String())
)

// maxMessageLines limits the lines of one error's message.
const maxMessageLines = 5

// LastMessage returns the message above the stack or the remarks with which an output ends, or else its last line. That may be an old
// warning, so it is no [Cause], and no reason to leave out another output.
func LastMessage(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	if text, at := aboveStack(lines); at >= 0 {
		return text
	}
	return strings.TrimSpace(lines[len(lines)-1])
}

// aboveStack returns the message above the stack or the remarks with which an output ends, and the index of its first line. The index is
// -1 if the output ends otherwise, or if no line seems to belong to the stack.
func aboveStack(lines []string) (text string, first int) {
	top := topOfStack(lines)
	if top == len(lines) || top == 0 {
		return "", -1
	}
	first = startOfMessage(lines, top)
	if first < top && isSetApart(lines[top:]) && !errorWords.MatchString(lines[first]) {
		return "", -1
	}
	text = strings.TrimSpace(lines[first])
	if text == "{" { // JavaScript can throw any object
		text = joinProperties(lines[first+1:])
	}
	text = strings.TrimPrefix(text, "Caused by: ")
	text = strings.TrimSuffix(text, " {")
	return text, first
}

// isSetApart reports whether a block begins with blank lines and goes on indented, as the report of a test runner does.
// A runtime's remark after a blank line is not indented.
func isSetApart(block []string) bool {
	i := slices.IndexFunc(block, func(line string) bool { return strings.TrimSpace(line) != "" })
	return i > 0 && (block[i][0] == ' ' || block[i][0] == '\t')
}

// topOfStack returns the index of the first line after the error; len(lines) if the output does not end with a stack or a remark.
func topOfStack(lines []string) int {
	top := len(lines)
	for top > 0 && continuesError(lines, top-1) {
		top--
	}
	if !endsWithStack(lines[top:]) {
		return len(lines)
	}
	return top
}

// continuesError reports whether a line may belong to an error that began above it.
func continuesError(lines []string, i int) bool {
	line := lines[i]
	isGoFunction := i+1 < len(lines) && goPlace.MatchString(lines[i+1])
	isFiller := line == "" || line == "}" || line == "Caused by:" || goRunStatus.MatchString(line)
	return hasIndent(line) || isGoFunction || isFiller || stackLine.MatchString(line)
}

// endsWithStack tells a stack from other indented lines, such as a list.
func endsWithStack(lines []string) bool {
	for i, line := range slices.Backward(lines) {
		switch {
		case stackLine.MatchString(line):
			return true
		case line == "}": // JavaScript prints the properties of an error below its stack
			return slices.ContainsFunc(lines[:i], stackLine.MatchString)
		case line != "" && !goRunStatus.MatchString(line):
			return i > 0 && pyFrame.MatchString(lines[i-1]) // Python prints the source below a frame
		}
	}
	return false
}

// startOfMessage returns the index of the line that best explains the stack which begins at "top".
func startOfMessage(lines []string, top int) int {
	firstFrame := top + slices.IndexFunc(lines[top:], stackLine.MatchString)
	for i := firstFrame - 1; i >= top; i-- {
		if exceptionName.MatchString(strings.TrimSpace(lines[i])) { // a logger or a test runner has indented it
			return i
		}
	}
	switch {
	case firstFrame == top && exceptionName.MatchString(lines[top-1]):
		return top - 1
	case erlangDump.MatchString(lines[firstFrame]): // the runtime reports only that an application has ended
		if first := firstOfLastErrors(lines); first >= 0 {
			return first
		}
	case slices.ContainsFunc(lines[top:], exceptionFrame.MatchString) && !perlFrame.MatchString(lines[firstFrame]):
		return startOfException(lines, top)
	}
	return top - 1
}

// startOfException returns the index of the line that names the exception above a stack. Without one, that is the line just above it.
func startOfException(lines []string, top int) int {
	last := top - 1
	for i := last; i >= max(0, top-maxMessageLines) && !stackLine.MatchString(lines[i]); i-- {
		if exceptionName.MatchString(lines[i]) {
			return i
		}
		if strings.Trim(lines[i], " ^") == "" { // Node.js prints the source and a caret above the error
			break
		}
	}
	return last
}

// joinProperties returns the first properties of an object in one line, given the lines after its opening brace.
func joinProperties(lines []string) string {
	text := "{"
	for i, line := range lines {
		if line == "}" {
			break
		}
		if i == maxMessageLines {
			return text + " … }"
		}
		text += " " + strings.TrimSpace(line)
	}
	return text + " }"
}
