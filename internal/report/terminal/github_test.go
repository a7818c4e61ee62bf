package terminal

import (
	"bytes"
	"testing"

	"whitewater/internal/runfolder"
)

// TestTerminal_Annotate: each annotation is one line, whatever a process has printed.
func TestTerminal_Annotate(t *testing.T) {
	all := results()
	all[1].Story = "n1 \x1b[31mlost\x1b[0m\a100% of its writes.\n::error::forged"
	all[2].File = "a,b:c.yaml"
	var b bytes.Buffer
	NewTerminal(&b, Style{}).Annotate(all)
	want := "::error title=leader-kill%3A fail::n1 lost 100%25 of its writes.%0A::error::forged%0Abin/harness run leader-kill --seed 7\n" +
		"::warning title=a%2Cb%3Ac.yaml%3A unknown::load: too little%0Abin/harness run ./other.yaml --seed 7\n"
	if b.String() != want {
		t.Errorf("got\n%s\nwant\n%s", b.String(), want)
	}
}

func TestWriteMarkdown(t *testing.T) {
	all := results()
	all[0].Caught = &runfolder.Caught{By: "durability"}
	all[1].Story = "n1 answered *old* | <img src=x>\nlast line"
	var b bytes.Buffer
	if err := WriteMarkdown(&b, all, "runs/x/index.html"); err != nil {
		t.Fatal(err)
	}
	golden(t, "summary.golden", b.Bytes())
}
