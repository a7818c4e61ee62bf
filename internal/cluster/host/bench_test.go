package host_test

import (
	"archive/tar"
	"fmt"
	"io"
	"log/slog"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"whitewater/internal/base/ids"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

// BenchmarkImage measures the time from nothing to the end of a node's first command, with an image in the cache and on a plain machine.
// Each size has a site of its own, so that the peak of memory while unpacking is that of this size.
func BenchmarkImage(b *testing.B) {
	for _, megabytes := range []int{100, 1000} {
		b.Run(fmt.Sprint(megabytes, "MB"), func(b *testing.B) {
			if os.Args[0] == "site" {
				measureImage(b, megabytes)
				return
			}
			said := again(b, ids.Start, "-test.run=^$", "-test.benchtime=1x", "-test.bench="+b.Name())
			for line := range strings.Lines(said) {
				var value float64
				var unit string
				if _, err := fmt.Sscanf(line, "measured %g %s", &value, &unit); err == nil {
					b.ReportMetric(value, unit)
				}
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// filler returns a layer with files of 50 kB.
func filler(b *testing.B, megabytes int) v1.Layer {
	file, err := os.Create(b.TempDir() + "/layer.tar")
	must(b, err)
	defer file.Close()
	archive, text := tar.NewWriter(file), strings.Repeat("filler 50k", 5000)
	for i := range 20 * megabytes {
		must(b, archive.WriteHeader(&tar.Header{Name: fmt.Sprintf("filler/%d/%d", i/100, i), Size: int64(len(text)), Mode: 0o644}))
		_, err := io.WriteString(archive, text)
		must(b, err)
	}
	must(b, archive.Close())
	layer, err := tarball.LayerFromFile(file.Name())
	must(b, err)
	return layer
}

func measureImage(b *testing.B, megabytes int) {
	network := settle(b)
	source, err := mutate.AppendLayers(imagetest.New(b, v1.Config{}, imagetest.Programs(b, "sh")), filler(b, megabytes))
	must(b, err)
	cache, err := image.Open(b.Context(), b.TempDir())
	must(b, err)
	defer cache.Close()
	began := time.Now()
	img, err := cache.Add(b.Context(), source, func(string) {})
	must(b, err)
	fmt.Printf("\nmeasured %.1f s-unpack\n", time.Since(began).Seconds())
	for who, unit := range map[int]string{syscall.RUSAGE_SELF: "MB-reader", syscall.RUSAGE_CHILDREN: "MB-unpacker"} {
		var used syscall.Rusage
		must(b, syscall.Getrusage(who, &used))
		fmt.Printf("measured %d %s\n", used.Maxrss>>10, unit)
	}
	const rounds = 21
	var inImage, plain []time.Duration
	for range rounds {
		inImage = append(inImage, firstCommand(b, func() (host.Host, error) {
			return containers{image: img, network: network}.composed(b).open(b, system.Container{})
		}))
		plain = append(plain, firstCommand(b, func() (host.Host, error) {
			launcher := local.NewLauncher()
			b.Cleanup(launcher.Close)
			return machine.NewHost(local.Config{
				Programs: local.Programs{System: &system.System{}}, Launcher: launcher, Place: system.Place{Name: "n1", Dir: b.TempDir()}, Logger: slog.New(slog.DiscardHandler),
			}, "n1", lan.Address(0), network)
		}))
	}
	for unit, times := range map[string][]time.Duration{"ms-image": inImage, "ms-plain": plain} {
		slices.Sort(times)
		fmt.Printf("measured %.1f %s\n", times[rounds/2].Seconds()*1000, unit)
	}
}

func firstCommand(b *testing.B, open func() (host.Host, error)) time.Duration {
	began := time.Now()
	h, err := open()
	must(b, err)
	if end := start(b, h, host.Command{Main: true}, ":").End(); end.Code != 0 {
		b.Fatal(end.Text)
	}
	took := time.Since(began)
	must(b, h.Close())
	return took
}
