package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// runSteps is CI if it gets the commit of the last check, and otherwise the release check.
func runSteps(checked string) error {
	p, err := newPlanner(".", checked, "")
	if err != nil {
		return err
	}
	file, isOfCommit, err := passedFile()
	if err != nil {
		return err
	}
	if checked != "" || !isOfCommit { // only the release check builds on an earlier run
		if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	due, left := p.steps(checked)
	for _, step := range left {
		fmt.Println("left to make release-check: make", step)
	}
	cmd := exec.Command("scripts/steps", due...)
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	cmd.Env = append(slices.DeleteFunc(os.Environ(), narrowsStep), passedVariable+"="+file)
	return cmd.Run()
}

// narrowsStep takes an entry of the environment. A smaller step must not count as the whole.
func narrowsStep(entry string) bool {
	name, _, _ := strings.Cut(entry, "=")
	return slices.Contains([]string{"MAKEFLAGS", since, "ZOO_EVERY", "SHORT", "PACKAGES", "SEEDS", "NEWEST", "OLDER"}, name)
}

func (p planner) steps(checked string) (due, left []string) {
	for _, r := range p.rows {
		step := strings.ReplaceAll(r.step, "{}", checked)
		switch {
		case step == "", r.when == onlyInCI && checked == "":
		case p.changes.isDue(r, "", ""):
			due = append(due, step)
		default:
			left = append(left, step)
		}
	}
	return due, left
}

// passedFile returns the file for [passedVariable]. All clones of a user share that of a commit, unless they have changes.
func passedFile() (file string, isOfCommit bool, err error) {
	status, statusErr := output(".", "git", "status", "--porcelain")
	commit, commitErr := output(".", "git", "rev-parse", "HEAD")
	cache, cacheErr := os.UserCacheDir()
	if err := errors.Join(statusErr, commitErr, cacheErr); err != nil {
		return "", false, err
	}
	file = filepath.Join(cache, "whitewater/passed", strings.TrimSpace(string(commit)))
	isOfCommit = len(status) == 0
	if !isOfCommit {
		file = "bin/passed.txt"
	}
	return file, isOfCommit, os.MkdirAll(filepath.Dir(file), 0o755)
}
