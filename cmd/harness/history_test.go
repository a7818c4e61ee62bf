package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCheck_OutputOfAHistory(t *testing.T) {
	path := filepath.Join(t.TempDir(), "history.edn")
	if err := os.WriteFile(path, []byte("{:process 0 :type :ok :f :read :value 1}"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		flags string
		code  int
		json  bool
	}{
		{"", exitFail, false},
		{"--json --initial-value 1", exitPass, true},
		{"-v", exitFail, true},
		{"-v json", exitFail, true},
		{"-v text", exitFail, false},
		{"--output json", exitFail, true},
		{"--output results", exitUsage, false},
	} {
		var stdout, stderr bytes.Buffer
		code := execute(t.Context(), append(strings.Fields("check -m cas-register "+c.flags), path, "--out", t.TempDir()), &stdout, &stderr)
		if code != c.code || json.Valid(stdout.Bytes()) != c.json {
			t.Errorf("%+v: exit code %d\n%s%s", c, code, &stdout, &stderr)
		}
	}
}
