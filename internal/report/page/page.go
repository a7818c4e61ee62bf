package page

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	_ "embed" // the assets
	"encoding/base64"
	"encoding/json"
	"html/template"
	"io"

	"whitewater/internal/report/view"
)

//go:generate go -C generate run . -out ../bundle.js

var (
	//go:embed page.html
	pageHTML string
	//go:embed requests.html
	requestsHTML string
	//go:embed writes.html
	writesHTML string
	//go:embed style.css
	styleCSS string
	//go:embed assets/uplot/uPlot.min.css
	uplotCSS string
	//go:embed bundle.js
	bundleJS string
)

var pageTemplate = template.Must(template.New("page").Funcs(functions).Parse(pageHTML + requestsHTML + writesHTML))

// Style returns the style sheet of the report, for other pages that should look the same.
func Style() string { return styleCSS }

// Write writes the report of a run.
func Write(w io.Writer, run *view.Run) error {
	data, err := pack(run)
	if err != nil {
		return err
	}
	style := uplotCSS + styleCSS
	return pageTemplate.Execute(w, content{
		Run: run, summary: summarize(run), Data: template.HTML(data),
		Style: template.CSS(style), StyleHash: hash(style), Script: template.JS(bundleJS), ScriptHash: hash(bundleJS),
	})
}

// content is what the template gets.
type content struct {
	*view.Run
	summary
	Data                  template.HTML // the run as JSON, compressed by gzip, in base64
	Style                 template.CSS
	Script                template.JS
	StyleHash, ScriptHash string
}

func pack(run *view.Run) (string, error) {
	var b bytes.Buffer
	encoder := base64.NewEncoder(base64.StdEncoding, &b)
	compressor, _ := gzip.NewWriterLevel(encoder, gzip.BestSpeed) // the level is valid
	if err := json.NewEncoder(compressor).Encode(run); err != nil {
		return "", err
	}
	if err := compressor.Close(); err != nil {
		return "", err
	}
	if err := encoder.Close(); err != nil {
		return "", err
	}
	return b.String(), nil
}

// hash returns the Content-Security-Policy entry that allows text as an inline script or style.
func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
