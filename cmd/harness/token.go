package main

import (
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos/ctl"
)

// addTokenFile defines the flag for the token of the proxy. The default comes from the environment variable that chaosproxy also reads.
func addTokenFile(flags *pflag.FlagSet, path *string) {
	flags.StringVar(path, ctl.TokenFlag, os.Getenv(ctl.TokenVariable), "file with a token that the proxy's API then requires; or set "+ctl.TokenVariable)
	flags.Lookup(ctl.TokenFlag).DefValue = ""
}

// tokenFile checks the token in a file and returns the file's absolute path, because the proxy runs in another folder. It returns "" if
// path is "".
func tokenFile(path string) (string, error) {
	if _, err := bearer.ReadFile(path); err != nil {
		return "", usage("--%s: %w", ctl.TokenFlag, err)
	}
	if path == "" {
		return "", nil
	}
	return filepath.Abs(path)
}
