package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"

	"whitewater/pkg/kv/httpclient"
	"whitewater/pkg/raft/storage"
)

// savedBackup is the output of "snapshot --backup --json".
type savedBackup struct {
	Bytes    int64  `json:"bytes"`
	File     string `json:"file"`
	Previous string `json:"previous,omitempty"` // the new name of the backup that was in File
}

// backup downloads a backup and checks it. Only then does it get the name "file". An earlier backup of that name becomes FILE.previous.
func (s *session) backup(ctx context.Context, file string) (int, error) {
	saved := savedBackup{File: file}
	exists, err := holdsBackup(file)
	if exists {
		saved.Previous = file + ".previous"
		_, err = holdsBackup(saved.Previous)
	}
	if err != nil {
		return exitSettings, err
	}
	part := fmt.Sprintf("%s.%08x.part", file, rand.Uint32())
	defer os.Remove(part) // after a success it is gone already

	for range s.urls { // if a node freezes during the download, the next attempt skips it
		if saved.Bytes, err = s.download(ctx, part); !errors.Is(err, httpclient.ErrSilent) || saved.Bytes == 0 {
			break
		}
	}
	if err != nil {
		return exitFailed, err
	}
	downloaded, _, err := openBackup(part)
	if err != nil {
		return exitFailed, err
	}
	text := describeBackup(downloaded)
	if err := errors.Join(downloaded.Close(), saved.replace(part)); err != nil {
		return exitFailed, err
	}
	if s.json {
		return exitOK, json.NewEncoder(s.stdout).Encode(saved)
	}
	if exists {
		text += fmt.Sprintf("\n%s existed: that backup is now %s, until the next one replaces it", file, saved.Previous)
	}
	_, err = fmt.Fprintf(s.stdout, "%s: %s\n", file, text)
	return exitOK, err
}

// holdsBackup reports whether a file is a sound backup. It returns an error if the file has any other content, which must not be lost.
func holdsBackup(file string) (bool, error) {
	info, err := os.Stat(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("--backup: %w", err)
	case !info.Mode().IsRegular():
		return false, fmt.Errorf("--backup: %s exists and is not a file: choose another name", file)
	case info.Size() == 0: // as mktemp leaves it
		return false, nil
	}
	backup, err := storage.OpenBackup(file)
	if err != nil {
		return false, fmt.Errorf("--backup: %s exists and is not a sound backup, so it was not overwritten: move it away, or choose another name (%w)", file, err)
	}
	return true, backup.Close()
}

// download writes a backup to a file, durably, and returns how many bytes it has received.
func (s *session) download(ctx context.Context, file string) (int64, error) {
	response, err := s.client.Do(ctx, httpclient.Request{Method: http.MethodGet, Path: "/v1/snapshot"})
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	target, err := os.Create(file)
	if err != nil {
		return 0, fmt.Errorf("--backup: %w", err)
	}
	bytes, err := io.Copy(target, response.Body)
	if err = errors.Join(err, target.Sync(), target.Close()); err != nil {
		return bytes, fmt.Errorf("download the backup: %w", err)
	}
	return bytes, nil
}

// replace gives a checked download its name, durably.
func (b savedBackup) replace(part string) error {
	if b.Previous != "" {
		if err := os.Rename(b.File, b.Previous); err != nil {
			return err
		}
	}
	if err := os.Rename(part, b.File); err != nil {
		return err
	}
	return syncDirectory(filepath.Dir(b.File))
}
