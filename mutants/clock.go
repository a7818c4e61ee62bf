package mutants

import (
	"os"
	"strconv"
	"strings"
	"time"
)

// clockVariable names the file that says by how many seconds the wall clock is wrong. It is a variable of libfaketime, which does the
// same for programs in C. The harness sets it only on machines where it cannot replace the vDSO.
const clockVariable = "FAKETIME_TIMESTAMP_FILE"

// Now returns the time of a wall clock that can be moved while the process runs.
func Now() time.Time {
	now := time.Now()
	text, err := os.ReadFile(os.Getenv(clockVariable))
	if err != nil {
		return now
	}
	seconds, err := strconv.ParseFloat(strings.TrimSpace(string(text)), 64)
	if err != nil {
		return now
	}
	return now.Add(time.Duration(seconds * float64(time.Second)))
}
