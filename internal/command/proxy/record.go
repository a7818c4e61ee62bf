package proxy

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/spf13/pflag"

	"whitewater/internal/base/logwriter"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/record"
)

// records are the files of --record and --replay.
type records struct {
	record, replay string
	out            *os.File          // nil if nothing is recorded
	lines          *logwriter.Writer // writes to out
	in             *record.Record    // nil if nothing is replayed
}

func (r *records) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&r.record, "record", "", "new file for a record of every change and every decision about a message, for --replay")
	flags.StringVar(&r.replay, "replay", "", "record to repeat: the same changes at the same times, the same decisions about messages, the same seed")
}

// recordedFields are the fields of a message that a record contains. They show where the replay of a Raft cluster diverges.
func recordedFields() []string { return []string{"Term", "Entries"} }

// read reads the file of --replay. That file supplies the seed and the links, so read rejects --config, --local and a different --seed.
func (r *records) read(c *config) error {
	if r.replay == "" {
		return nil
	}
	if c.file != "" {
		return errors.New("--config and --replay: give only one, because a record contains its links")
	}
	if c.local > 0 {
		return errors.New("--local and --replay: give only one, because a record contains its links")
	}
	f, err := os.Open(r.replay)
	if err != nil {
		return fmt.Errorf("--replay: %w", err)
	}
	r.in, err = record.Read(f)
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("--replay %s: %w", r.replay, err)
	}
	if c.seed != 0 && c.seed != r.in.Seed() {
		return fmt.Errorf("--seed %d: the record %s has seed %d; leave --seed out", c.seed, r.replay, r.in.Seed())
	}
	c.seed = r.in.Seed()
	return nil
}

// open creates the file for a record. It does not overwrite a file.
func (r *records) open(log *slog.Logger) error {
	if r.record == "" {
		return nil
	}
	f, err := os.OpenFile(r.record, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, os.ErrExist) {
		return fmt.Errorf("--record %s: the file exists: remove it or give another name", r.record)
	}
	if err != nil {
		return fmt.Errorf("--record: %w", err)
	}
	r.out = f
	r.lines = logwriter.New(f, logwriter.Options{
		Patience: 100 * time.Millisecond, Linger: 10 * time.Second, MaxBytes: 16 << 20,
		NoGaps: true, // the beginning of a record can be replayed, but a record with a gap would mislead
		OnLoss: func(err error) { log.Warn("the record ends early", "file", r.record, "err", err) },
	})
	return nil
}

// session returns the session for --record and --replay. Without these flags the proxy's recorder is nil, which saves time for each
// message.
func (r *records) session(o *chaos.Options) *record.Session {
	options := record.Options{Seed: o.Seed, Replay: r.in, Logger: o.Logger}
	if r.out != nil {
		options.Out, options.Fields = r.lines, recordedFields()
	}
	session := record.New(options)
	if r.out != nil || r.in != nil {
		o.Recorder = session
	}
	return session
}

// close ends the session, logs the result of a replay, and closes the file of --record. Close the proxy first.
func (r *records) close(session *record.Session, log *slog.Logger) error {
	err := session.Close()
	if report, noReplay := session.Report(); noReplay == nil {
		log.Info("replay ends", "steps", report.Steps, "made", report.Made, "recorded", report.Recorded,
			"matched", report.Matched, "share", report.Share, "unrecorded", report.Unrecorded, "torn", report.Torn)
		if d := report.Divergence; d != nil {
			log.Warn("replay diverged", "at", d.At, "decision", d.Key, "recorded", d.Recorded, "now", d.Now)
		}
	}
	if r.out == nil {
		return err
	}
	if loss := r.lines.Close(); loss != nil {
		err = errors.Join(err, fmt.Errorf("the record is incomplete: %w", loss))
	}
	return errors.Join(err, r.out.Close())
}
