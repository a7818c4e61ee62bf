package runfolder

import "time"

// Format is the version of the folders that this harness writes. It rises when an older harness would misread a folder.
const Format = 1

// Manifest says what a run was, apart from its system and its plan.
type Manifest struct {
	Format   int       `json:"format"` // 0: the folder has no manifest, and these values were inferred
	Scenario string    `json:"scenario"`
	Seed     uint64    `json:"seed"`
	Again    string    `json:"again,omitempty"` // the command that repeats the run
	Try      int       `json:"try,omitempty"`   // counts from 1; all earlier tries had the verdict unknown
	Started  time.Time `json:"started"`
	Clock    int64     `json:"clock"` // CLOCK_MONOTONIC at Started
	Programs []Program `json:"programs,omitempty"`
	Fields   bool      `json:"fields,omitempty"` // problems, exits and findings have their facts in fields, not only in their text
	// LastWords means that so have an exit's code, and all that the text quotes of a program.
	LastWords bool `json:"last_words,omitempty"`
	// NoMachines is why the nodes used the proxy, although their system file asks for machines; "": they did not, or it does not.
	NoMachines string `json:"no_machines,omitempty"`
}

// Program is a program that took part in a run.
type Program struct {
	Role     string    `json:"role"` // harness, proxy, node, image or client
	Path     string    `json:"path"`
	Version  string    `json:"version,omitempty"` // "": the program does not tell. Of an image, it is the id
	Digest   string    `json:"digest,omitempty"`  // of an image that has come from a registry
	Bytes    int64     `json:"bytes"`
	Modified time.Time `json:"modified"`
}
