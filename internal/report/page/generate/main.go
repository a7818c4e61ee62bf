package main

import (
	"errors"
	"flag"
	"fmt"
	"os"

	"github.com/evanw/esbuild/pkg/api"

	"whitewater/internal/report/page/assets"
)

func main() {
	out := flag.String("out", "../bundle.js", "the file to write")
	flag.Parse()
	if err := bundle(*out); err != nil {
		fmt.Fprintln(os.Stderr, "generate:", err)
		os.Exit(1)
	}
}

func bundle(out string) error {
	result := api.Build(api.BuildOptions{
		EntryPoints: []string{"../assets/main.js"}, Bundle: true, Format: api.FormatESModule, Target: api.ES2022, Charset: api.CharsetUTF8,
		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true, LegalComments: api.LegalCommentsInline,
	})
	var errs []error
	for _, m := range append(result.Errors, result.Warnings...) {
		errs = append(errs, fmt.Errorf("%s:%d: %s", m.Location.File, m.Location.Line, m.Text))
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	return os.WriteFile(out, append([]byte(assets.Header()), result.OutputFiles[0].Contents...), 0o644)
}
