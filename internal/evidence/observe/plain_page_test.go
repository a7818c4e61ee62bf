package observe

import (
	"maps"
	"strings"
	"testing"
)

const plainPage = "# HELP calls Calls.\n# TYPE calls counter\ncalls{kind=\"a\",link=\"n1->n2\"} 3\n# TYPE other gauge\nother 1\n# TYPE start gauge\nstart 1.5e+09\n"

func isNotOther(metric string) bool { return metric != "other" }

func TestParsePlainPage(t *testing.T) {
	got, ok := parsePlainPage(plainPage, isNotOther)
	if want := map[string]float64{Key("calls", "link", "n1->n2", "kind", "a"): 3, "start": 1.5e9}; !ok || !maps.Equal(got, want) {
		t.Errorf("got %v, %t", got, ok)
	}
	for _, page := range []string{"try again later\n", plainPage + "start 2\n", strings.TrimSpace(plainPage)} {
		if _, ok := parsePlainPage(page, isNotOther); ok {
			t.Errorf("%q is taken for a plain page", page)
		}
	}
}

func FuzzParsePlainPage_AgreesWithTheLibrary(f *testing.F) {
	for _, line := range []string{
		`start{b="1",a="2"} 1`, `start{a="x y"} 1`, `start{a="x,b=\"y"} 1`, `start{} 1`, `start{a="1",} 1`, `start{a="é"} 1`, `start{a="1"} NaN`,
		`start{a="1"} 1 17`, `start{a=""} 1`, "start_more 1", "# TYPE h histogram\nh_sum 1",
	} {
		f.Add(plainPage + line + "\n")
	}
	f.Fuzz(func(t *testing.T, page string) {
		got, ok := parsePlainPage(page, isNotOther)
		if !ok {
			return
		}
		if want, err := parsePage(strings.NewReader(page), isNotOther); err == nil && !maps.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
}
