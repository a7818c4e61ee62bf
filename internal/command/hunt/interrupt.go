package hunt

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"whitewater/internal/checklist"
)

// withLastCheckpoint returns a context that ends with its parent. If Ctrl-C has ended that, it has the cause [checklist.ErrLastCheckpoint],
// and the next signal closes giveUp. Other signals may have reached the services too, so no checkpoint must judge them.
func withLastCheckpoint(parent context.Context, say func(string)) (_ context.Context, giveUp <-chan struct{}, release func()) {
	ctx, cancel := context.WithCancelCause(context.WithoutCancel(parent))
	second, endWait := context.WithCancel(context.Background())
	ctrlC, signals := make(chan os.Signal, 1), make(chan os.Signal, 2)
	signal.Notify(ctrlC, os.Interrupt)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	go func() {
		defer signal.Stop(signals)
		defer endWait()
		select {
		case <-parent.Done():
		case <-second.Done():
		}
		signal.Stop(ctrlC) // it waits for a signal that is being delivered
		if len(ctrlC) == 0 {
			cancel(context.Cause(parent))
			return
		}
		say("making a last checkpoint; another Ctrl-C ends the list without it")
		cancel(checklist.ErrLastCheckpoint)
		<-signals
		select {
		case <-signals:
		case <-second.Done():
		}
	}()
	return ctx, second.Done(), endWait
}
