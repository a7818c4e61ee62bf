package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"whitewater/internal/campaign/campaignfolder"
)

// result is a finished cell.
type result struct {
	Row     string  `json:"row"`
	Name    string  `json:"name"`
	Seed    uint    `json:"seed"`
	Limit   float64 `json:"limit"` // seconds
	Version string  `json:"version,omitempty"`
	Command string  `json:"command"`
	Folder  string  `json:"folder"` // of the hunt
	Runs    int     `json:"runs"`
	Unknown int     `json:"unknown"` // runs with that verdict
	// Failures are in the order in which they were found.
	Failures []campaignfolder.Failure `json:"failures,omitempty"`
}

// found reports whether a run failed within the limit.
func (r result) found() bool { return len(r.Failures) > 0 && r.Failures[0].At <= r.Limit }

// seconds returns the time until the first failure. A miss counts as the limit.
func (r result) seconds() float64 {
	if r.found() {
		return r.Failures[0].At
	}
	return r.Limit
}

// results is a file with one result in each line.
type results struct {
	path string
	all  []result // of two for one cell, only the later
}

func openResults(path string) (*results, error) {
	text, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	done, number := &results{path: path}, 0
	for line := range bytes.Lines(text) {
		number++
		var r result
		if err := json.Unmarshal(line, &r); err != nil {
			return nil, fmt.Errorf("%s:%d: %w: delete this line to measure its cell again", path, number, err)
		}
		done.keep(r)
	}
	return done, nil
}

func (rs *results) keep(r result) {
	if i := indexOf(rs.all, r.Row, r.Name, r.Seed); i >= 0 {
		rs.all[i] = r
	} else {
		rs.all = append(rs.all, r)
	}
}

func indexOf(all []result, row, name string, seed uint) int {
	return slices.IndexFunc(all, func(r result) bool { return r.Row == row && r.Name == name && r.Seed == seed })
}

func (rs *results) add(r result) error {
	if err := os.MkdirAll(filepath.Dir(rs.path), 0o755); err != nil {
		return err
	}
	file, err := os.OpenFile(rs.path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	rs.keep(r)
	return errors.Join(json.NewEncoder(file).Encode(r), file.Sync(), file.Close())
}
