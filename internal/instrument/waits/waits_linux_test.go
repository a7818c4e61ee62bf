package waits

import (
	"os/exec"
	"slices"
	"testing"
	"time"

	"whitewater/internal/driver/drivertest"
)

func TestOf(t *testing.T) {
	const python = "python3"
	hour := func(w Wait) bool { return 50*time.Minute < w.Limit && w.Limit <= time.Hour }
	for name, c := range map[string]struct {
		command []string
		want    func(Wait) bool
	}{
		"sleep":    {[]string{"sleep", "3600"}, func(w Wait) bool { return hour(w) && w.Sleeps }},
		"read":     {[]string{"cat"}, func(w Wait) bool { return w.Limit == Forever }},
		"deadline": {[]string{python, "-c", "import time; time.sleep(3600)"}, func(w Wait) bool { return hour(w) && w.Sleeps }},
		"futex":    {[]string{python, "-c", "import threading; threading.Event().wait(3600)"}, func(w Wait) bool { return hour(w) && !w.Sleeps }},
		"epoll":    {[]string{python, "-c", "import select; select.epoll().poll(3600)"}, hour},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cmd := exec.CommandContext(t.Context(), c.command[0], c.command[1:]...)
			if _, err := cmd.StdinPipe(); err != nil {
				t.Fatal(err)
			}
			if err := cmd.Start(); err != nil {
				t.Skipf("needs %s", c.command[0])
			}
			t.Cleanup(func() { _ = cmd.Wait() })
			drivertest.Eventually(t, "the wait", func() bool { return slices.ContainsFunc(Of(cmd.Process.Pid), c.want) })
		})
	}
}
