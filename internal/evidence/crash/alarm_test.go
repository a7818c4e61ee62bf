package crash

import (
	"regexp"
	"strings"
	"testing"
)

func TestAlarms(t *testing.T) {
	more, ignore := []*regexp.Regexp{regexp.MustCompile("CORRUPT")}, []*regexp.Regexp{regexp.MustCompile("on purpose")}
	for line, want := range map[string]bool{
		"panic: index out of range":                                    true,
		"2026/01/02 15:04:05 http: panic serving 127.0.0.1:1: nil map": true,
		"thread 'worker' panicked at src/log.rs:4:2:":                  true,
		"store: log.c:7: append: Assertion `n > 0' failed.":            true,
		`Exception in thread "sync" java.lang.AssertionError: gap`:     true,
		"==7==ERROR: AddressSanitizer: heap-use-after-free":            true,
		"log.c:3:5: runtime error: signed integer overflow":            true,
		"WARNING: DATA RACE":                                           true,
		"page 7 is CORRUPT":                                            true,
		"panic: on purpose":                                            false,
		"java.net.ConnectException: Connection refused":                false,
		"FATAL:  the database system is starting up":                   false,
		"SAML Assertion validation failed":                             false,
		"terminate called by the operator":                             false,
		"server process (PID 7) was terminated by signal 9: Killed":    false,
		"server process (PID 7) was terminated by signal 11":           true,
		"[ERROR] Worker (pid:7) was sent SIGABRT!":                     false,
		"run.sh: line 3:    71 Segmentation fault      ./worker":       true,
		"SIGQUIT: quit": false,
		`{"level":"info","msg":"panic-on-error is off"}`: false,
	} {
		var got []Alarm
		err := Alarms(strings.NewReader(strings.Repeat("x", 1<<14)+"\n"+line), more, ignore, func(a Alarm) { got = append(got, a) })
		if err != nil || want != (len(got) == 1) || want && got[0].Line != 2 {
			t.Errorf("%s: %v, %v", line, got, err)
		}
	}
}

func TestAlarms_APanicThatIsCutShortHasTheLoggedMessage(t *testing.T) {
	const logged = `{"level":"panic","msg":"no local ID"}`
	var got []Alarm
	err := Alarms(strings.NewReader(logged+"\nslow request\npanic: "), nil, nil, func(a Alarm) { got = append(got, a) })
	if want := (Alarm{Text: "panic: " + logged, Line: 3, Offset: 51, Untraced: true}); err != nil || len(got) != 1 || got[0] != want {
		t.Errorf("%v, %v", got, err)
	}
}

func TestReports_CountInOutputAndAtAnExit(t *testing.T) {
	for _, r := range Reports() {
		alarms := 0
		err := Alarms(strings.NewReader(r.Example), nil, nil, func(Alarm) { alarms++ })
		if c, found := OfExit([]string{r.Example}); err != nil || alarms != 1 || !found || reportOf(c.Text).Name != r.Name {
			t.Errorf("%s: %d alarms, the cause %v, %v", r.Name, alarms, c, err)
		}
	}
}
