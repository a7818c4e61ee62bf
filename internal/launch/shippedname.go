package launch

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"

	"whitewater/examples"
)

// ShippedName turns the path of an unchanged shipped file, such as examples/redis.yaml, into the name of its system.
func ShippedName(path string) string {
	shipped, err := examples.Files.ReadFile(filepath.Base(path))
	if err != nil {
		return path
	}
	if text, err := os.ReadFile(path); err != nil || !bytes.Equal(text, shipped) {
		return path
	}
	return strings.TrimSuffix(filepath.Base(path), ".yaml")
}
