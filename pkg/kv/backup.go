package kv

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// stalledAfter is how long a client may take to receive the next part of a backup.
const stalledAfter = time.Minute

// backup sends the whole state as a file. The file holds every write that was acknowledged before the request, unless the query
// has consistency=stale.
func (s *Service) backup(w http.ResponseWriter, r *http.Request) error {
	values, err := query(r, "consistency")
	if err != nil {
		return err
	}
	if err := s.awaitRead(values); err != nil {
		return err
	}
	state := s.machine.view()
	if state.applied.Index == 0 {
		return unavailable("no_leader", "this node has no data yet")
	}
	members := string(s.replica.Status().Configuration.Encode())
	file, err := storage.NewBackup(protocol.SnapshotMeta{Position: state.applied, Configuration: members}, state.write)
	if err != nil {
		panic(err) // writing to memory does not fail
	}
	file.Cluster = s.options.Cluster
	setPosition(w, state.applied)
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Length", strconv.FormatInt(file.Size(), 10))
	w.Header().Set("Content-Disposition", fmt.Sprintf("attachment; filename=%q", fmt.Sprintf("%d.snap", state.applied.Index)))
	if r.Method == http.MethodHead {
		return nil
	}
	// This fails only if the connection breaks. The client detects an incomplete file by the length and the checksums.
	_, _ = file.WriteTo(patientWriter{w, http.NewResponseController(w)})
	return nil
}

// patientWriter extends the connection's deadline with each write, so that a long download does not time out.
type patientWriter struct {
	http.ResponseWriter
	connection *http.ResponseController
}

func (w patientWriter) Write(p []byte) (int, error) {
	_ = w.connection.SetWriteDeadline(time.Now().Add(stalledAfter)) // a connection without deadlines has none to extend
	return w.ResponseWriter.Write(p)
}

// CheckBackup reports whether a backup holds a state that this version can restore.
func CheckBackup(file *storage.BackupFile) error {
	return NewMachine().Restore(context.Background(), file.Meta().Position, file.Data())
}
