package skip

import (
	"os"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sys/unix"
)

func TestHasten_ASurvivorGetsItsLimitsBack(t *testing.T) {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Close(fd)
	if err := eachSocket(os.Getpid(), func(string, int) {}); err != nil {
		t.Skip(err)
	}
	synctest.Test(t, func(t *testing.T) {
		own := limits{30_000, 20, 600}
		swapLimits(fd, own)
		hasten(os.Getpid(), fd, &unix.TCPInfo{})
		time.Sleep(time.Second)
		if got, _ := unix.GetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_KEEPIDLE); got != 1 {
			t.Errorf("the first probe comes after %d s", got)
		}
		time.Sleep(hasten(os.Getpid(), fd, &unix.TCPInfo{})) // it must not take the short limits for the socket's own
		synctest.Wait()
		if got := swapLimits(fd, own); got != own {
			t.Errorf("limits %v, want %v", got, own)
		}
	})
}
