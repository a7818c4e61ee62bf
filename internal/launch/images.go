package launch

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/secret"
	"whitewater/internal/base/shell"
	"whitewater/internal/system/image"
)

// pinImages brings the system's images into the cache. All runs of the suite then use these, whatever happens to their names.
func (s *Launcher) pinImages(out io.Writer) error {
	if len(s.System.Images()) == 0 && len(s.Load) > 0 {
		return shell.Usage("--load: %s names no image: write image: NAME into its file, or remove the flag", s.System.Name)
	} else if len(s.System.Images()) == 0 {
		return nil
	}
	if why := ids.Missing(); why != nil {
		fmt.Fprintf(out, "nodes in images cannot change their user, because %v: name each one's user with the key user, or %s\n", why, ids.Remedy)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	dir, err := image.CacheDir()
	if err == nil {
		s.images, err = image.Open(ctx, dir)
	}
	if err == nil {
		err = s.images.Pin(ctx, s.System, s.Load, secret.New(s.System.Secrets).Writer(out))
	}
	switch {
	case ctx.Err() != nil:
		return shell.Usage("interrupted before the images were ready")
	case err != nil:
		return shell.Usage("%w", err)
	}
	s.System.CompleteFromImages()
	return nil
}
