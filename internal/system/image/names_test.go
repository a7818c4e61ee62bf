package image

import (
	"errors"
	"os"
	"testing"

	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"

	"whitewater/internal/system"
	"whitewater/internal/system/image/imagetest"
)

func TestPin_LoadsByDigest(t *testing.T) {
	c, img, other := newCache(t), version(t, "1"), version(t, "2")
	withEngines(t, nil)
	folder, err := layout.Write(t.TempDir(), empty.Index)
	must(t, errors.Join(err, folder.AppendImage(img, layout.WithAnnotations(map[string]string{"io.containerd.image.name": "app:1"}))))
	digest, _ := img.Digest()
	wantImage(t, img)(pin(t, c, system.Container{Image: "app:1@" + digest.String()}, string(folder)))
	digest, _ = other.Digest()
	_, err = pin(t, c, system.Container{Image: "app:1@" + digest.String()}, string(folder))
	wantError(t, err, "nor the cache has it")
	wantImage(t, other)(pin(t, c, system.Container{Image: "app:1@" + digest.String()}, imagetest.Save(t, "app:1", other)))
}

func TestPin_BuildsOnlyAMissingImageOrItsOwn(t *testing.T) {
	c, img, dir := newCache(t), version(t, "1"), t.TempDir()
	withEngines(t, map[string]string{
		"docker": `case $1 in image) echo 12ab;; save) cat "` + imagetest.Save(t, "app", img) + `";; build) echo 12ab >"$3"; echo >>` + dir + `/builds;; esac`,
	})
	for want, ifMissing := range []bool{true, false, true} {
		wantImage(t, img)(pin(t, c, system.Container{Image: "app", Build: &system.Build{Context: dir, IfMissing: ifMissing}}))
		if builds, _ := os.ReadFile(dir + "/builds"); len(builds) != want {
			t.Fatalf("%d builds, want %d", len(builds), want)
		}
	}
}
