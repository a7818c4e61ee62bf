//go:build linux && amd64

package clock

import (
	"fmt"
	"os"
	"os/signal"
	"sync"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/reexec"
	"whitewater/internal/instrument/tracer"
)

const programWord = "program-under-test"

func TestMain(m *testing.M) {
	reexec.Main(tracer.Helpers(map[string]func(*tracer.Loop) tracer.Tool{ToolName: NewTool})...)
	if len(os.Args) == 2 && os.Args[1] == programWord {
		obey()
		return
	}
	os.Exit(m.Run())
}

// obey reads lines with the name of a wait, a clock and a length. It prints that clock before and after the wait.
func obey() {
	for {
		var name string
		var w wait
		if _, err := fmt.Scanln(&name, &w.by, &w.length); err != nil {
			return
		}
		from := kernelNow(w.by)
		w.span, w.until = unix.NsecToTimespec(int64(w.length)), unix.NsecToTimespec(from+int64(w.length))
		fmt.Println(from)
		w.do(name)
		fmt.Println(kernelNow(w.by))
	}
}

type wait struct {
	by          id
	length      time.Duration
	span, until unix.Timespec
}

func (w *wait) do(name string) {
	for w.try(name) == unix.EINTR {
	}
}

func (w *wait) try(name string) (err error) {
	switch name {
	case "go":
		<-time.After(w.length)
	case "set": // with a time that the kernel rejects, so that no mistake can move the host's clock
		const halfMode = unix.ADJ_OFFSET_SINGLESHOT &^ unix.ADJ_OFFSET // invalid, and asks for no change
		_, adjusted := unix.Adjtimex(&unix.Timex{Modes: halfMode})
		for _, err := range []error{adjusted, unix.ClockSettime(unix.CLOCK_REALTIME, &unix.Timespec{Nsec: -1}), unix.Settimeofday(&unix.Timeval{Usec: -1})} {
			fmt.Printf("%d\n", err)
		}
	case "spin":
		spin(w.length)
	case "sleep-until":
		err = unix.ClockNanosleep(int32(w.by), unix.TIMER_ABSTIME, &w.until, nil)
	case "sleep":
		err = unix.ClockNanosleep(int32(w.by), 0, &w.span, &w.span)
	case "futex-until":
		err = futex(futexWaitBitset|futexPrivate|map[id]uintptr{realtime: futexRealtime}[w.by], &w.until)
	case "futex":
		err = futex(futexWait, &w.span)
	case "timerfd-until":
		awaitTimerFD(w.by, unix.TFD_TIMER_ABSTIME, w.until)
	case "timerfd":
		awaitTimerFD(w.by, 0, w.span)
	case "ppoll":
		if _, err = unix.Ppoll(nil, &w.span, nil); err == nil && w.span.Nano() != 0 {
			panic("ppoll has not counted down")
		}
	case "epoll":
		fd, _ := unix.EpollCreate1(0)
		_, err = unix.EpollWait(fd, make([]unix.EpollEvent, 1), int(w.length.Milliseconds()))
	case "itimer":
		awaitAlarm(func() { _, _ = unix.Setitimer(unix.ItimerReal, unix.MakeItimerval(0, w.length)) })
	case "timer-until":
		awaitAlarm(func() {
			var timer int32
			_, _, _ = unix.Syscall(unix.SYS_TIMER_CREATE, uintptr(w.by), 0, uintptr(unsafe.Pointer(&timer)))
			_, _, _ = unix.Syscall6(unix.SYS_TIMER_SETTIME, uintptr(timer), unix.TIMER_ABSTIME, uintptr(unsafe.Pointer(&unix.ItimerSpec{Value: w.until})), 0, 0, 0)
		})
	}
	return err
}

func futex(op uintptr, limit *unix.Timespec) error {
	_, _, errno := unix.Syscall6(unix.SYS_FUTEX, uintptr(unsafe.Pointer(new(int32))), op, 0, uintptr(unsafe.Pointer(limit)), 0, 1)
	return errno
}

func awaitTimerFD(by id, flags int, at unix.Timespec) {
	fd, _ := unix.TimerfdCreate(int(by), 0)
	_ = unix.TimerfdSettime(fd, flags, &unix.ItimerSpec{Value: at}, nil)
	_, _ = unix.Read(fd, make([]byte, 8))
}

func awaitAlarm(set func()) {
	alarm := make(chan os.Signal, 1)
	signal.Notify(alarm, unix.SIGALRM)
	set()
	<-alarm
}

// spin reads the monotonic clock in several threads until the wall clock has jumped by a length.
func spin(length time.Duration) {
	var all sync.WaitGroup
	start := time.Now()
	fmt.Println(start.UnixNano())
	for range 2 {
		all.Go(func() {
			for last := start; last.UnixNano()-start.UnixNano() < int64(length); {
				now := time.Now()
				if now.Before(last) {
					panic(fmt.Sprint("the monotonic clock went back by ", last.Sub(now)))
				}
				last = now
			}
		})
	}
	all.Wait()
}
