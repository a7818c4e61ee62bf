package walls

import (
	"regexp"
	"strings"
	"testing"
)

// TestWalls_TestsTellTheCacheAboutGo: go test does not know which files a child has compiled, and would show an old result.
func TestWalls_TestsTellTheCacheAboutGo(t *testing.T) {
	call := regexp.MustCompile(`exec\.Command(Context)?\((\w+\.Context\(\), |ctx, )?"(go|make)"`)
	for _, s := range sources(t) {
		inMainModule := !strings.HasPrefix(s.path, "bench/")
		if s.isTest() && inMainModule && call.Match(s.text) {
			t.Errorf("%s starts the go command or make: use cmdtest.Go or cmdtest.Bin", s.path)
		}
	}
}
