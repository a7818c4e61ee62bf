package witness

import (
	"context"

	"whitewater/pkg/chaos"
)

// Path is the key under which to register a Witness in chaos.Options.Handlers.
const Path = "/witness"

// Fetch returns the witness report of the proxy that c controls.
func Fetch(ctx context.Context, c *chaos.Client) (Report, error) {
	var r Report
	err := c.Get(ctx, Path, &r)
	return r, err
}
