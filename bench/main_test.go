package main

import (
	"strings"
	"testing"
	"time"
)

func TestRun_RefusesAnUnknownSystem(t *testing.T) {
	err := run(t.Context(), options{duration: time.Second, only: []string{"etdc"}})
	if err == nil || !strings.Contains(err.Error(), `"etdc"`) || !strings.Contains(err.Error(), `"etcd"`) {
		t.Errorf("got %v, want an error with the wrong name and the right ones", err)
	}
}
