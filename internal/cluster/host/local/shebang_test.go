package local

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/system"
)

func TestFind_RefusesAScriptThatCRLFBreaks(t *testing.T) {
	for text, broken := range map[string]bool{
		"#!/bin/sh\r\n":              true,
		"#!/usr/bin/env python3\r\n": true,
		"#!/usr/bin/perl -w\r\n":     false,
		"#!/bin/sh\necho\r\n":        false,
	} {
		script := filepath.Join(t.TempDir(), "script")
		if err := os.WriteFile(script, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
		if _, err := (Programs{System: &system.System{}}).Find(script); (err != nil) != broken || broken && !strings.Contains(err.Error(), "CRLF") {
			t.Errorf("%q: %v", text, err)
		}
	}
}
