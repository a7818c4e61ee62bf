package main

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/examples"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

// BenchmarkHuntInImage hunts with one seed in an image and on plain machines. Both run at the same time, so other load slows them alike.
func BenchmarkHuntInImage(b *testing.B) {
	if flag.Lookup("test.benchtime").Value.String() != "1x" {
		b.Skip("takes minutes: run it with -benchtime 1x")
	}
	for name, program := range map[string]string{"redis": "redis-server", "etcd": "etcd"} {
		b.Run(name, func(b *testing.B) {
			harness := filepath.Join(binaryFolder(b), "harness")
			b.Setenv(image.CacheVariable, imagetest.TempDir(b))
			archive := imagetest.Save(b, "store:1", imagetest.New(b, v1.Config{}, imagetest.Programs(b, program)))
			text, err := examples.Files.ReadFile(name + ".yaml")
			if err != nil {
				b.Fatal(err)
			}
			var plain, inImage []campaignfolder.Run
			var both sync.WaitGroup
			both.Go(func() { plain = huntedRuns(b, harness, string(text)) })
			both.Go(func() {
				inImage = huntedRuns(b, harness, string(text)+"image: store:1\npull_policy: never\n", "--load", archive)
			})
			if both.Wait(); len(plain) == 0 || len(inImage) == 0 {
				b.Fatal("a hunt has made no run")
			}
			last := min(len(plain), len(inImage)) - 1 // the time for the same runs is finer than their number
			b.ReportMetric(plain[last].At/inImage[last].At, "ratio")
			b.ReportMetric(float64(len(plain)), "runs-plain")
			b.ReportMetric(float64(len(inImage)), "runs-image")
			b.ReportMetric(0, "ns/op")
		})
	}
}

func huntedRuns(b *testing.B, harness, systemFile string, flags ...string) []campaignfolder.Run {
	cmd := exec.Command(harness, append([]string{"hunt", "s.yaml", "--machines=on", "--for=3m", "--shrink-for=0", "--parallel=1", "--seed=1", "--dir=hunt"}, flags...)...)
	cmd.Dir = b.TempDir()
	if err := os.WriteFile(filepath.Join(cmd.Dir, "s.yaml"), []byte(systemFile), 0o644); err != nil {
		b.Error(err)
	}
	if said, err := cmd.CombinedOutput(); err != nil {
		b.Logf("%v: %s", err, said)
	}
	runs, err := (&campaignfolder.Folder{Dir: filepath.Join(cmd.Dir, "hunt")}).Runs()
	if err != nil {
		b.Error(err)
	}
	return runs
}
