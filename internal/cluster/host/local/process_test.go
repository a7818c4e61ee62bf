package local

import (
	"testing"

	"whitewater/internal/cluster/host"
	"whitewater/internal/evidence/crash"
)

// The processes share their folder, as those of a restarted node do.
func TestExitText(t *testing.T) {
	dir, launcher := t.TempDir(), NewLauncher()
	defer launcher.Close()
	for _, c := range []struct{ script, want, said string }{
		{`echo 'panic: boom'; echo 'shutting down' >&2; exit 2`, "exit status 2: panic: boom", "panic: boom"},
		{`printf 'ERROR:  bad\nHINT:  wait\n' >&2; exit 1`, "exit status 1: ERROR:  bad … HINT:  wait", "ERROR:  bad … HINT:  wait"},
		{`exit 3`, "exit status 3, without any output", ""},
		{`echo 'cannot load the log'; exit 1`, "exit status 1: cannot load the log", "cannot load the log"},
		{`echo 'ready http=x'; echo 'disk is full' >&2; exit 1`, "exit status 1: disk is full", "disk is full"},
		{`echo 'a warning' >&2; echo 'bad checksum'; exit 1`, "exit status 1: a warning; on standard output: bad checksum", "a warning"},
		{`printf 'ERROR: bad\n at worker.pl line 4.\n' >&2; exit 255`, "exit status 255: ERROR: bad", "ERROR: bad"},
		{`printf 'old\n at q.pl line 4.\n' >&2; echo 'bad checksum'; exit 1`, "exit status 1: old; on standard output: bad checksum", "old"},
	} {
		p, err := StartProcess(launcher, host.Command{Name: "n1", Dir: dir, Program: "sh", Args: []string{"-c", c.script}})
		if err != nil {
			t.Fatal(err)
		}
		<-p.Exited()
		end := p.End()
		if got := p.ExitText(); got != c.want || crash.WordsIn(&end.Exit) != c.said {
			t.Errorf("%s: %#v, want %q and %q", c.script, end, c.want, c.said)
		}
	}
}

// If it did, a pattern of output.ignore for that message would hide the crash.
func TestEnd_ACrashSignalQuotesNoMessageAboveAStack(t *testing.T) {
	launcher := NewLauncher()
	defer launcher.Close()
	for _, ending := range []string{"kill -SEGV $$", "exit 134"} {
		script := `ulimit -c 0; printf 'old\n at q.pl line 4.\n' >&2; ` + ending
		p, err := StartProcess(launcher, host.Command{Name: "n1", Dir: t.TempDir(), Program: "sh", Args: []string{"-c", script}})
		if err != nil {
			t.Fatal(err)
		}
		if end := p.End(); !end.Crashed || end.Said != "at q.pl line 4." {
			t.Errorf("%s: %#v", ending, end)
		}
	}
}

func TestEnd_AFailedStartQuotesItsCause(t *testing.T) {
	launcher := NewLauncher()
	defer launcher.Close()
	p, err := StartProcess(launcher, host.Command{Name: "n1", Dir: t.TempDir(), Program: "sh", Args: []string{"-c", "echo cannot read the key; echo bye; exit 1"}})
	if err != nil {
		t.Fatal(err)
	}
	end := p.End()
	if got := end.StartErr("n1").Error(); got != "exit status 1: cannot read the key" || end.Said != "bye" {
		t.Errorf("%q, %#v", got, end)
	}
}

func TestCrashedByAccident(t *testing.T) {
	dir, launcher := t.TempDir(), NewLauncher()
	defer launcher.Close()
	for script, want := range map[string]bool{
		`echo 'panic: runtime error: index out of range' >&2; exit 2`: true,
		`ulimit -c 0; kill -SEGV $$`:                                  true,
		`echo 'panic: no such flag' >&2; exit 2`:                      false,
		`echo 'usage: x'; exit 1`:                                     false,
	} {
		p, err := StartProcess(launcher, host.Command{Name: "n1", Dir: dir, Program: "sh", Args: []string{"-c", script}})
		if err != nil {
			t.Fatal(err)
		}
		if p.End().Accident != want {
			t.Errorf("%s: an accident is %v", script, !want)
		}
	}
}

func TestEnd_ATrapIsACrash(t *testing.T) {
	launcher := NewLauncher()
	defer launcher.Close()
	for script, want := range map[string]bool{"kill -TRAP $$": true, "kill -SYS $$": true, "exit 133": true, "kill -TERM $$": false} {
		p, err := launcher.startProcess(host.Command{Program: "/bin/sh", Args: []string{"-c", "ulimit -c 0; " + script}}, setting{logs: host.Folder(t.TempDir())})
		if err != nil {
			t.Fatal(err)
		}
		if end := p.End(); end.Crashed != want {
			t.Errorf("%s: %+v", script, end)
		}
	}
}

func TestEnd_OnlyLastWordsAreACrash(t *testing.T) {
	const trace = `printf 'Traceback (most recent call last):\n  File "a.py", line 1, in f\nTypeError: x\n' >&2; `
	launcher := NewLauncher()
	defer launcher.Close()
	for script, want := range map[string]bool{
		trace + "exit 1": true,
		trace + "exit 0": false,
		trace + "touch -d '1 minute ago' stderr.log; echo no database; exit 1": false,
		"echo 'fatal error: no bucket'; exit 1":                                false,
	} {
		p, err := StartProcess(launcher, host.Command{Dir: t.TempDir(), Program: "sh", Args: []string{"-c", script}})
		if err != nil {
			t.Fatal(err)
		}
		if end := p.End(); end.Crashed != want {
			t.Errorf("%s: %+v", script, end)
		}
	}
}
