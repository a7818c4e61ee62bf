package testcmd

import (
	"errors"
	"fmt"
	"os"
)

// scratch is the files that a suite needs only while its composer lasts. Its zero value has none.
type scratch struct {
	reporter string // of Playwright
	temp     string // the suite's TMPDIR; "": it is a service, and has the /tmp of its container
}

// prepareScratch makes those files, unless they exist. The caller holds c.starting.
func (c *Composer) prepareScratch() (err error) {
	if c.scratch.reporter == "" {
		c.scratch.reporter = c.o.Dir.Path(reporterFile)
		err = c.o.Dir.Write(reporterFile, playwrightReporter)
	}
	if err == nil && c.scratch.temp == "" && c.o.SuiteService == nil {
		c.scratch.temp, err = makeTempFolder()
	}
	if err != nil { // its kind says nothing about the suite's command
		return fmt.Errorf("make the temporary files of the suite: %v: check TMPDIR and the free space", err)
	}
	return nil
}

// makeTempFolder returns a folder like /tmp. In the user's own, the suite is root, and would meet the caches that the real root has left.
func makeTempFolder() (string, error) {
	// The path of a Unix socket has at most 107 bytes. The folder's name takes 22, and Chromium adds 45.
	const longestParent = 40
	const prefix = "whitewater-"
	parent := os.TempDir()
	if len(parent) > longestParent {
		parent = "/tmp"
	}
	dir, err := os.MkdirTemp(parent, prefix)
	if err != nil && parent != os.TempDir() {
		dir, err = os.MkdirTemp("", prefix)
	}
	if err != nil {
		return "", err
	}
	return dir, os.Chmod(dir, 0o777|os.ModeSticky) // the suite may start programs as other users
}

func (s scratch) remove() error { return errors.Join(os.RemoveAll(s.reporter), os.RemoveAll(s.temp)) }
