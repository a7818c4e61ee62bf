package main

import "testing"

func TestCheck(t *testing.T) {
	for statement, want := range map[string]int{
		"if err := f(); err != nil {}":    0,
		"if err = f(); err != nil {}":     1,
		"if a {} else if n += 2; b {}":    1,
		"if s.n++; b {}":                  1,
		"for i = 0; i < 3; i++ {}":        0,
		"_ = a && b || c":                 1,
		"_ = a || b || c && d":            1,
		"_ = (a && b) || c":               0,
		"_ = a && (b || c)":               0,
		"if x = 1; a && b || c && d {\n}": 2,
	} {
		complaints, err := check("x.go", "package x\nfunc f() {\n"+statement+"\n}")
		if err != nil || len(complaints) != want {
			t.Errorf("%s: got %q and %v, want %d complaints", statement, complaints, err, want)
		}
	}
}
