package disk

import (
	"fmt"
	"path"
	"strings"
	"testing"
)

func TestPatternOf(t *testing.T) {
	for file, want := range map[string]string{
		".":                        ".",
		"member/snap/db":           "member/snap/db",
		"member/snap/db.tmp.83741": "member/snap/db.tmp.*",
		"member/wal/0000000000000000-00000000000003ab.wal": "member/wal/*-*.wal",
		"member/wal.tmp/0.tmp":                             "member/wal.tmp/*.tmp",
		"snap/0000000000000020-3-deadbeef.snap":            "snap/*-*-*.snap",
		"pg_xact/000A":                                     "pg_xact/*",
		"WiredTigerHS.wt":                                  "WiredTigerHS.wt",
		"journal/WiredTigerLog.0000000001":                 "journal/WiredTigerLog.*",
		"MANIFEST-000005":                                  "MANIFEST-*",
		"temp-1234.rdb":                                    "temp-*.rdb",
		"state.aB3xYz":                                     "state.*",
		"tmpqwerty":                                        "tmp*",
		"q/123e4567-abcd-12d3-a456-426614174000.dat":       "q/*.dat",
		"a [b]*\\\xff":                                     "a??b]???",
	} {
		got := patternOf(file)
		if matches, err := path.Match(got, file); got != want || !matches {
			t.Errorf("%q has the pattern %q, want %q; it matches: %v (%v)", file, got, want, matches, err)
		}
	}
}

func TestPoints_AreLimited(t *testing.T) {
	var p points
	for i := range maxPoints + 10 {
		p.during = fmt.Sprint(i)
		p.add(kindWrite, strings.Repeat("/", i%2)+p.during)
	}
	p.during = "0"
	if p.add(kindWrite, "7"); len(p.counts) != maxPoints || len(p.patterns) > maxPoints || p.counts[Point{"write", "*", "0"}] != 2 {
		t.Errorf("%d points and %d patterns", len(p.counts), len(p.patterns))
	}
}
