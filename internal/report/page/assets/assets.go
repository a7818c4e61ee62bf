package assets

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
)

//go:embed *.js uplot
var files embed.FS

// Header returns the first line of the bundle: a hash of all scripts.
func Header() string {
	sum := sha256.New()
	err := fs.WalkDir(files, ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		text, err := fs.ReadFile(files, name)
		fmt.Fprintf(sum, "%s %d\n%s", name, len(text), text)
		return err
	})
	if err != nil {
		panic(err) // the files are a part of the program
	}
	return fmt.Sprintf("// Code generated from assets/ by go generate. DO NOT EDIT. %x\n", sum.Sum(nil))
}
