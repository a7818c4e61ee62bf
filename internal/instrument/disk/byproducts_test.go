//go:build linux && (amd64 || arm64)

package disk

import (
	"slices"
	"testing"
)

func TestOutside_ByProductsAreNoData(t *testing.T) {
	files := outside{
		"/root/.npm/_logs/debug.log": {writes: 30},
		"/tmp/0vhy7y7k":              {writes: 1, isRemoved: true},
		"/tmp/orders":                {writes: 2},
		"/tmp/synced":                {writes: 1, syncs: 1},
	}
	if got := files.data(0, 1); !slices.Equal(got, []string{"/tmp/orders", "/tmp/synced"}) {
		t.Error(got)
	}
}
