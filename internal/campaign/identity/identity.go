package identity

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Here stands for the folder of the system file.
const Here = "${here}"

const (
	maxEntries = 20_000  // looked at in one folder and below it
	maxScript  = 1 << 20 // bytes that are searched for names
)

var (
	placeholder = regexp.MustCompile(`\$\{[^}]*\}`)
	pathWord    = regexp.MustCompile(`[^\s"'=:,;()<>|&@\[\]]+`)
	scriptWord  = regexp.MustCompile(`[\w./-]+`)
	// commandWord finds the programs of a shell's text, also behind those that only start another.
	commandWord = regexp.MustCompile(`(?m)(?:^|[;|&(]|\s-c\s)\s*(?:(?:exec|env|nice|nohup|setsid|stdbuf|taskset|timeout|then|do|else|\w+=\S*|-\S+|\d\S*)\s+)*([\w.+-]+)`)
	codeName    = regexp.MustCompile(`\.(py|sh|bash|[cm]?js|ts|rb|pl|pm|php|lua|jar|class|clj|exs?|erl|beam|go|java|dll|wasm|so(\.\d+)*)$`)
	settingName = regexp.MustCompile(`\.(conf|cfg|cnf|ini|toml|properties)$`)
	outputName  = regexp.MustCompile(`\.(log|out|pid|lock|pyc)$`)
)

// File is a program or a file of a system.
type File struct {
	Digest string
	Code   bool // it can be run or loaded
}

type finder struct {
	here   string
	lookUp func(program string) (string, error)
	files  map[string]File
	all    bool // in a folder, every file counts that is not hidden or output
}

// Of returns the files that a system file names, by names that are the same on each machine. "here" is what [Here] stands for, and lookUp
// returns the path of a program.
func Of(systemFile []byte, here string, lookUp func(program string) (string, error)) (map[string]File, error) {
	var tree any
	if err := yaml.Load(systemFile, &tree); err != nil {
		return nil, err
	}
	f := &finder{here: here, lookUp: lookUp, files: map[string]File{}}
	f.value("", tree)
	return f.files, nil
}

// OfTests returns the files in a folder of test commands and below it, as tests/NAME. Commands write into their working folder, so data
// files count here, too.
func OfTests(dir string) map[string]File { return OfMount("tests", dir) }

// OfMount is like [OfTests] for a file or a folder of which nodes get a copy.
func OfMount(name, path string) map[string]File {
	f := &finder{all: true, files: map[string]File{}, lookUp: func(string) (string, error) { return "", fs.ErrNotExist }}
	f.add(name, path)
	f.folder(name, path)
	return f.files
}

func (f *finder) value(key string, v any) {
	switch v := v.(type) {
	case map[string]any:
		for key, inner := range v {
			if !slices.Contains([]string{"description", "install", "path"}, key) {
				f.value(key, inner)
			}
		}
	case []any:
		var words []string
		for _, inner := range v {
			f.value("", inner)
			words = append(words, fmt.Sprint(inner))
		}
		if key == "command" || key == "run" {
			f.programs(strings.Join(words, " "))
		}
	case string:
		if key == "program" {
			f.programs(v)
		}
		for _, word := range append(pathWord.FindAllString(v, -1), v) { // the whole text may be a path with spaces
			f.path(word)
		}
		if strings.Contains(v, Here) { // as in: cd ${here} && ./server
			f.mentions(".", f.here, v)
		}
	}
}

func (f *finder) programs(text string) {
	for _, match := range commandWord.FindAllStringSubmatch(text, -1) {
		if path, err := f.lookUp(match[1]); err == nil {
			f.add(match[1], path)
		}
	}
}

// path adds what a word names. Outside the folder of the system file, only code and settings count: the rest belongs to the machine.
func (f *finder) path(word string) {
	rest, beside := strings.CutPrefix(word, Here)
	if !beside && !strings.HasPrefix(word, "/") {
		return
	}
	base := ""
	if beside {
		base = f.here
	}
	paths := []string{base + rest}
	if _, err := os.Stat(paths[0]); err != nil && !strings.HasPrefix(word, "/$") && !strings.HasPrefix(word, "/*") {
		literal := strings.NewReplacer(`\`, `\\`, "[", `\[`, "*", `\*`, "?", `\?`).Replace(base)
		paths, _ = filepath.Glob(literal + placeholder.ReplaceAllString(rest, "*")) // a wrong pattern names nothing
	}
	for _, path := range paths {
		name := filepath.Clean(strings.TrimPrefix(path, base))
		if beside {
			name = filepath.Join(".", strings.TrimPrefix(path, base))
		}
		switch info, err := os.Stat(path); {
		case err != nil || outputName.MatchString(path):
		case info.IsDir() && beside:
			f.folder(name, path)
		case info.IsDir():
		case beside && path == base+rest || isPart(path, info):
			f.add(name, path)
		}
	}
}

// isPart reports whether a file is code or settings. Others may be the output of a node or of the hunt.
func isPart(path string, info fs.FileInfo) bool {
	return isCode(path, info) || settingName.MatchString(path)
}

func isCode(path string, info fs.FileInfo) bool {
	return info.Mode()&0o111 != 0 || codeName.MatchString(path)
}

// folder adds the code and the settings below a folder, except in hidden folders and in those of hunts and runs.
func (f *finder) folder(name, dir string) {
	entries := 0
	_ = fs.WalkDir(os.DirFS(dir), ".", func(below string, e fs.DirEntry, _ error) error { // nodes cannot read what the harness cannot
		path := filepath.Join(dir, below)
		info, err := os.Stat(path)
		switch entries++; {
		case entries > maxEntries:
			return fs.SkipAll
		case err != nil || below == ".":
		case e.IsDir() && (strings.HasPrefix(e.Name(), ".") || exists(path+"/hunt.json") || exists(path+"/junit.xml") || exists(path+"/hunt.lock")):
			return fs.SkipDir
		case info.IsDir() && !e.IsDir() && f.all && !strings.Contains(below, "/") && name == "tests": // a link to a template
			f.folder(filepath.Join(name, below), path)
		case isPart(path, info), f.all && !strings.HasPrefix(e.Name(), ".") && !outputName.MatchString(path):
			f.add(filepath.Join(name, below), path)
		}
		return nil
	})
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// add digests a regular file, and follows it if it is a script.
func (f *finder) add(name, path string) {
	info, err := os.Stat(path)
	if _, done := f.files[name]; done || err != nil || !info.Mode().IsRegular() || len(f.files) >= maxEntries {
		return
	}
	digest, head, err := read(path)
	if err != nil { // a program need not be readable
		digest = fmt.Sprintf("%d bytes of %d", info.Size(), info.ModTime().Unix())
	}
	f.files[name] = File{Digest: digest, Code: isCode(path, info)}
	if !isCode(path, info) || bytes.IndexByte(head, 0) >= 0 {
		return
	}
	if first, _, _ := strings.Cut(string(head), "\n"); strings.HasSuffix(path, ".sh") || strings.HasPrefix(first, "#!") && strings.HasSuffix(first, "sh") {
		f.programs(string(head))
	}
	if !strings.HasPrefix(path, "/usr/") && !strings.HasPrefix(path, "/bin/") { // there, its neighbours are all programs of the machine
		f.mentions(filepath.Dir(name), filepath.Dir(path), string(head))
	}
}

func read(path string) (digest string, head []byte, err error) {
	file, err := os.Open(path)
	if err != nil {
		return "", nil, err
	}
	defer file.Close()
	sum := sha256.New()
	if head, err = io.ReadAll(io.LimitReader(io.TeeReader(file, sum), maxScript)); err == nil {
		_, err = io.Copy(sum, file)
	}
	return fmt.Sprintf("%x", sum.Sum(nil)), head, err
}

// mentions adds the code in a folder that a text names by a path or as a module.
func (f *finder) mentions(name, dir, text string) {
	for _, word := range slices.Compact(slices.Sorted(slices.Values(scriptWord.FindAllString(text, -1)))) {
		_, afterVariable, _ := strings.Cut(word, "/") // as in $dir/server
		module := strings.ReplaceAll(word, ".", "/")
		if top, _, _ := strings.Cut(module, "/"); top != "" && exists(filepath.Join(dir, top, "__init__.py")) {
			f.folder(filepath.Join(name, top), filepath.Join(dir, top))
		}
		for _, below := range []string{word, afterVariable, module + ".py", word + ".js", word + "/index.js", word + ".rb", module + ".lua"} {
			path := filepath.Join(dir, below)
			if info, err := os.Stat(path); err == nil && isPart(path, info) {
				f.add(filepath.Join(name, below), path)
			}
		}
		if info, err := os.Stat(word); err == nil && filepath.IsAbs(word) && isCode(word, info) && !strings.HasPrefix(word, "/usr/bin/") && !strings.HasPrefix(word, "/bin/") {
			f.add(word, word)
		}
	}
}
