package runfolder

// PrintedFile has a [Printed] in each line. It dates the output of programs that print no times, or whose clock is wrong.
const PrintedFile = "printed.jsonl"

// Printed says how far a file of output had grown at a time.
type Printed struct {
	File  string `json:"file"` // relative to the folder
	Bytes int64  `json:"bytes"`
	Mono  int64  `json:"mono"`
}
