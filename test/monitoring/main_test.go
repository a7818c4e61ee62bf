package monitoring_test

import (
	"testing"

	"go.uber.org/goleak"

	"whitewater/internal/instrument/disk"
)

func TestMain(m *testing.M) {
	disk.Main()
	goleak.VerifyTestMain(m)
}
