package builtin

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) {
	// It waits for up to a second for the answer of a server that is gone.
	goleak.VerifyTestMain(m, goleak.IgnoreAnyFunction("github.com/go-zookeeper/zk.(*Conn).Close"))
}
