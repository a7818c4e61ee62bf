package drivertest

import (
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
)

// StartPostgres starts a server with a new database, and returns its URL.
func StartPostgres(t *testing.T) string {
	if testing.Short() {
		t.Skip("starts another project's server")
	}
	installed, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	initdb, err := exec.LookPath(append(installed, "initdb")[0])
	if err != nil {
		t.Skipf("%v: apt-get install postgresql", err)
	}
	dir, err := os.MkdirTemp("", "postgres") // another user cannot enter t.TempDir
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	user := []string{"env"}
	if os.Getuid() == 0 { // PostgreSQL refuses to run as root
		user = []string{"setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"}
		if err := os.Chown(dir, 65534, 65534); err != nil {
			t.Skip(err)
		}
	}
	create := exec.Command(user[0], append(user[1:], initdb, "-D", dir, "-U", "postgres", "--no-sync", "--no-locale", "--wal-segsize=1")...)
	if output, err := create.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	address, server := StartServer(t, "ready to accept connections", "util-linux", user[0], func(port string) []string {
		return append(user[1:], filepath.Join(filepath.Dir(initdb), "postgres"), "-D", dir, "-h", "127.0.0.1", "-p", port, "-k", "", "-F")
	})
	t.Cleanup(func() { // a kill would leave its shared memory behind
		server.Process.Signal(syscall.SIGQUIT)
		Eventually(t, "the server has ended", func() bool { return server.Process.Signal(syscall.Signal(0)) != nil })
	})
	return "postgres://postgres@" + address + "/postgres"
}
