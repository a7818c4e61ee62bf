package logwriter

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// disk takes a while for each write, and has limited room.
type disk struct {
	delay time.Duration
	mu    sync.Mutex
	room  int
	text  string
}

func (d *disk) Write(b []byte) (int, error) {
	time.Sleep(d.delay)
	d.mu.Lock()
	defer d.mu.Unlock()
	n := min(len(b), d.room)
	d.text, d.room = d.text+string(b[:n]), d.room-n
	if n < len(b) {
		return n, syscall.ENOSPC
	}
	return n, nil
}

func (d *disk) String() string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.text
}

func count(w *Writer, lines int) {
	for i := range lines {
		fmt.Fprintln(w, i)
	}
}

func TestWrite_IsSynchronousWhileItCan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &disk{delay: time.Millisecond, room: 100}
		w := New(d, Options{Patience: time.Second, Linger: time.Second})
		count(w, 3)
		if got, err := d.String(), w.Close(); got != "0\n1\n2\n" || err != nil {
			t.Errorf("%q before Close, which returns %v", got, err)
		}
	})
}

func TestWrite_Stalls(t *testing.T) {
	for noGaps, want := range map[bool]string{false: "0\n8\n9\n", true: "0\n1\n2\n"} {
		synctest.Test(t, func(t *testing.T) {
			d, began := &disk{delay: time.Minute, room: 100}, time.Now()
			w := New(d, Options{Patience: time.Second, Linger: time.Hour, MaxBytes: 4, NoGaps: noGaps})
			if count(w, 10); time.Since(began) != time.Second {
				t.Errorf("the writes took %v, want one wait", time.Since(began))
			}
			if err := w.Close(); !errors.Is(err, ErrStalled) || d.String() != want || w.Dropped() != 7 {
				t.Errorf("%q with %d dropped (%v), want %q with 7", d, w.Dropped(), err, want)
			}
		})
	}
}

func TestWrite_FailsForAWhile(t *testing.T) {
	for noGaps, want := range map[bool]string{false: "0\n1\nlater\n", true: "0\n1"} {
		synctest.Test(t, func(t *testing.T) {
			d, losses := &disk{room: 3}, 0
			w := New(d, Options{Patience: time.Second, Linger: time.Second, NoGaps: noGaps, OnLoss: func(error) { losses++ }})
			if count(w, 4); w.Dropped() != 3 {
				t.Errorf("%d dropped, want 3", w.Dropped())
			}
			d.room = 100
			fmt.Fprintln(w, "later")
			if err := w.Close(); !errors.Is(err, syscall.ENOSPC) || d.String() != want || losses != 1 {
				t.Errorf("%q with %d reports (%v), want %q with one", d, losses, err, want)
			}
		})
	}
}

func TestClose_PrefersTheLastLines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &disk{delay: time.Second, room: 1 << 20}
		w := New(d, Options{Linger: time.Minute, MaxBytes: 1 << 20})
		count(w, 1000)
		if err := w.Close(); err == nil || !strings.HasSuffix(d.String(), "998\n999\n") || strings.Count(d.String(), "\n")+w.Dropped() != 1000 {
			t.Errorf("%q with %d dropped (%v)", d, w.Dropped(), err)
		}
	})
}

func TestClose_GivesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, began := New(&disk{delay: time.Hour}, Options{Linger: time.Second}), time.Now()
		count(w, 1)
		if err := w.Close(); !errors.Is(err, ErrStalled) || time.Since(began) != time.Second {
			t.Errorf("%v after %v", err, time.Since(began))
		}
		<-w.done
	})
}
