package zookeeper

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"go.uber.org/goleak"

	"whitewater/internal/driver"
	"whitewater/internal/driver/drivertest"
	"whitewater/pkg/harness/load"
)

func TestZooKeeper_RealServer(t *testing.T) {
	t.Parallel()
	const jar = "/usr/share/java/zookeeper.jar"
	if _, err := os.Stat(jar); err != nil {
		t.Skipf("needs zookeeper: %v: apt-get install zookeeper", err)
	}
	address, _ := drivertest.StartServer(t, "Using checkIntervalMs", "zookeeper", "java", func(port string) []string {
		dir := t.TempDir()
		config := "clientPortAddress=127.0.0.1\nclientPort=" + port + "\ndataDir=" + dir + "\nadmin.enableServer=false\npreAllocSize=64\nforceSync=no\n"
		if err := os.WriteFile(filepath.Join(dir, "zoo.cfg"), []byte(config), 0o600); err != nil {
			t.Fatal(err)
		}
		return []string{
			"-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp", jar + ":/usr/share/java/slf4j-simple.jar",
			"org.apache.zookeeper.server.ZooKeeperServerMain", filepath.Join(dir, "zoo.cfg"),
		}
	})
	d, ask := drivertest.Open(t, Entry(), driver.Spec{}, address)
	drivertest.Store(t, d, address)
	drivertest.Contention(t, d, address)
	if got := ask("srvr"); got["mode"] != "standalone" || got["zxid"].(int) < 10 {
		t.Errorf("the answer is %v", got)
	}
	if got, err := d.(driver.Asker).Ask(t.Context(), address, "mntr"); err == nil {
		t.Errorf("a word that is not allowed: %v", got)
	}

	// A key that was deleted and created again has the version that it had before.
	s, err := zooKeeper{}.session(t.Context(), address)
	if err == nil {
		err = s.await(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	defer s.end()
	c, kv := drivertest.NewClient(t, d, address), zooKV{s.conn, driver.ReadsAfterWrite, "/again"}
	c.Do(load.Put, "again", "old")
	old, err := kv.read()
	c.Do(load.Delete, "again", "")
	c.Do(load.Put, "again", "new")
	if err := errors.Join(err, kv.replace(old, "late")); !errors.Is(err, zk.ErrBadVersion) {
		t.Errorf("a write that expects the deleted value: %v", err)
	}
}

func TestZooKeeper_ASlowNodeIsAskedForOneSession(t *testing.T) {
	t.Parallel()
	mute, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer mute.Close()
	node := load.Node{URL: mute.Addr().String()}
	asked, err := zooKeeper{}.session(t.Context(), node.URL)
	if err != nil {
		t.Fatal(err)
	}
	conn := &zooConn{open: map[string]*zooSession{node.URL: asked}}
	defer conn.Close()
	for range 2 {
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		reply := conn.Do(ctx, node, &load.Operation{Kind: load.Put, Key: "k"})
		cancel()
		if reply.Outcome != load.Refused || conn.open[node.URL] != asked {
			t.Fatalf("%+v; the same session is awaited: %v", reply, conn.open[node.URL] == asked)
		}
	}
}

func TestMain(m *testing.M) {
	// It waits for up to a second for the answer of a server that is gone.
	goleak.VerifyTestMain(m, goleak.IgnoreAnyFunction("github.com/go-zookeeper/zk.(*Conn).Close"))
}
