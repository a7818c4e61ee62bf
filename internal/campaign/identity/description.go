package identity

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// FileVariable names the compose files of a folder, in place of the usual ones.
const FileVariable = "COMPOSE_FILE"

// readKeys are those under which a compose file names others that are read with it.
var readKeys = []string{"include", "env_file", "label_file", "file"}

// OfDescription returns the digests of some system files, compose files or their folders, and of the files that these name, as in
// "include" or "env_file". isWhole is false if the description may have a file that only its loader can find.
func OfDescription(given ...string) (digests []string, isWhole bool) {
	paths := slices.Clone(given)
	for i := 0; i < len(paths) && i < maxEntries; i++ {
		path := paths[i]
		info, err := os.Stat(path)
		if err != nil { // the name of a shipped system
			continue
		}
		named, _ := filepath.Glob(filepath.Join(path, "*compose*.y*ml")) // a file has none
		if i < len(given) && info.IsDir() && !slices.ContainsFunc(named, hasUsualName) {
			return nil, false
		}
		if info.Mode().IsRegular() {
			digest, head, _ := read(path) // the harness has read it, or does not need it
			digests = append(digests, digest)
			named, isWhole = namedIn(path, head)
			if !isWhole {
				return nil, false
			}
		}
		paths = append(paths, slices.DeleteFunc(named, func(other string) bool { return !exists(other) || slices.Contains(paths, other) })...)
	}
	return digests, true
}

// hasUsualName reports whether a compose file is taken for that of its folder. Without one, the folders above are searched.
func hasUsualName(path string) bool {
	name := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))
	return name == "compose" || name == "docker-compose"
}

// namedIn returns the paths that the words of a file may stand for.
func namedIn(path string, text []byte) (named []string, isWhole bool) {
	var tree any
	err := yaml.Load(text, &tree)
	if ext := filepath.Ext(path); ext != ".yaml" && ext != ".yml" { // its words are not followed
		return nil, !bytes.Contains(text, []byte(FileVariable)) && !hasPath(tree, false, func(string) bool { return true })
	}
	for _, word := range append(pathWord.FindAllString(string(text), -1), ".env") {
		named = append(named, filepath.Join(filepath.Dir(path), word))
	}
	return named, err == nil && !hasPath(tree, false, isIndirect)
}

// isIndirect reports whether a path is more than one word that leads from the folder of its file.
func isIndirect(path string) bool {
	return pathWord.FindString(path) != path || filepath.IsAbs(path) || strings.ContainsAny(path, "$~")
}

// hasPath reports whether a tree names a file of some kind under one of readKeys, or moves the folder from which such names lead.
func hasPath(tree any, isUnderKey bool, isOfKind func(string) bool) bool {
	switch v := tree.(type) {
	case map[string]any:
		for key, inner := range v {
			if key == "project_directory" || hasPath(inner, isUnderKey || slices.Contains(readKeys, key), isOfKind) {
				return true
			}
		}
	case []any:
		return slices.ContainsFunc(v, func(inner any) bool { return hasPath(inner, isUnderKey, isOfKind) })
	case string:
		return isUnderKey && isOfKind(v)
	}
	return false
}
