package labnode

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path"
	"path/filepath"
)

// digests returns [Lab.Sources].
func (l *lab) digests() (map[string]string, error) {
	digests := map[string]string{}
	for _, f := range l.packages {
		for _, file := range f.files {
			name := l.fset.File(file.Package).Name()
			text, err := os.ReadFile(name)
			if err != nil {
				return nil, err
			}
			digests[path.Join(f.path, filepath.Base(name))] = fmt.Sprintf("%x", sha256.Sum256(text))
		}
	}
	return digests, nil
}
