package secret

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// longestLine is how much of a file is searched at a time.
const longestLine = 1 << 20

// HideInFile overwrites the secrets in a file, to which others may append meanwhile. "allow" can forbid the change of a line.
func (h Hider) HideInFile(path string, allow func(line, hidden []byte) bool) (err error) {
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	isJSON := strings.HasPrefix(filepath.Ext(path), ".json")
	lines := bufio.NewReaderSize(io.LimitReader(file, info.Size()), int(min(longestLine, info.Size()+1)))
	for at := int64(0); ; {
		line, readErr := lines.ReadSlice('\n')
		hidden := mask(line, h.forms)
		if isJSON && !bytes.Equal(line, hidden) {
			hidden = h.maskJSON(line)
		}
		if !bytes.Equal(line, hidden) && allow(line, hidden) {
			if _, err := file.WriteAt(hidden, at); err != nil {
				return err
			}
		}
		if at += int64(len(line)); errors.Is(readErr, io.EOF) {
			return nil
		} else if readErr != nil && !errors.Is(readErr, bufio.ErrBufferFull) {
			return readErr
		}
	}
}

var jsonString = regexp.MustCompile(`"(?:\\.|[^"\\])*"`)

func (h Hider) maskJSON(line []byte) []byte {
	hidden := bytes.Clone(line)
	for _, at := range jsonString.FindAllIndex(line, -1) {
		inside := hidden[at[0]+1 : at[1]-1]
		if copy(inside, h.maskField(inside)); !json.Valid(hidden[at[0]:at[1]]) { // a secret ends in the middle of an escape
			copy(inside, bytes.Repeat([]byte("X"), len(inside)))
		}
	}
	return hidden
}

// HideInYAML returns a mapping without the secrets. Those that are plain words stay where they could be names, which they cannot
// below the keys in "free". The keys in "kept" stay whole, if they are at the top.
func (h Hider) HideInYAML(text []byte, kept []string, free ...string) ([]byte, error) {
	if len(h.forms) == 0 {
		return text, nil
	}
	var root yaml.Node
	if err := yaml.Load(text, &root); err != nil {
		return nil, err
	}
	for pair := range slices.Chunk(root.Content[0].Content, 2) {
		if key := pair[0].Value; !slices.Contains(kept, key) {
			h.maskNode(pair[1], free, slices.Contains(free, key))
		}
	}
	return yaml.Dump(&root, yaml.WithIndent(2), yaml.WithCompactSeqIndent(false), yaml.WithLineWidth(-1))
}

func (h Hider) maskNode(n *yaml.Node, free []string, isFree bool) {
	if n.ShortTag() == "!!str" && isFree {
		n.Value = h.Hide(n.Value)
	} else if n.ShortTag() == "!!str" {
		n.Value = string(h.maskField([]byte(n.Value)))
	}
	for i, part := range n.Content {
		if n.Kind != yaml.MappingNode {
			h.maskNode(part, free, isFree)
		} else if i%2 == 1 {
			h.maskNode(part, free, isFree || slices.Contains(free, n.Content[i-1].Value))
		}
	}
}
