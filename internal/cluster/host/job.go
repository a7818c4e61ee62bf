package host

// Job is the command of a container that can be started again and again.
type Job struct {
	Host    Host     // its maker closes it
	Words   []string // the program and its arguments
	Env     []string // all its variables
	Dir     string   // where the harness finds its working folder
	Written []string // the folders in which the harness finds the files that it writes

	// Renew replaces the container with a new one. It must be called before each start.
	Renew func() error
}
