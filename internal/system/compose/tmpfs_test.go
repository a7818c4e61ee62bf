package compose

import (
	"fmt"
	"testing"
)

func TestLoad_KeepsTheOptionsAndSysctlsThatWork(t *testing.T) {
	s, err := load(t, `
services:
  db:
    image: x
    shm_size: 1k
    tmpfs: [/plain, "/run/:rw,noexec,size=1m,uid=9,mode=9"]
    volumes: [{type: tmpfs, target: /long, tmpfs: {size: 2k, mode: 0o750}}]
    sysctls: [net.ipv4.tcp_retries2=3, net.ipv4.ip_forward=1]
`, Options{})
	if err != nil {
		t.Fatal(err)
	}
	const want = "map[/dev/shm:size=1024 /long:size=2048,mode=750 /run:size=1m,uid=9] map[net.ipv4.tcp_retries2:3]"
	if got := fmt.Sprint(s.Of(0).TmpfsOptions, s.Of(0).Sysctls); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
