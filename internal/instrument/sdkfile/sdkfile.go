package sdkfile

import "path/filepath"

// Folder is the folder, within that of a node or of the test commands, that has a folder for each start.
const Folder = "assertions"

// Is reports whether a path names a file of assertions.
func Is(path string) bool {
	return filepath.Ext(path) == ".jsonl" && filepath.Base(filepath.Dir(filepath.Dir(path))) == Folder
}
