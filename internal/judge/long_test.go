package judge

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
	public "whitewater/pkg/harness/check"
	"whitewater/pkg/harness/load"
)

// synthetic writes the folder of a sound run of three nodes, in the proportions of a real one: 16 clients, 150 operations on a key, and
// two to three events for each operation.
type synthetic struct {
	tb     testing.TB
	folder *runfolder.Folder
	files  map[string]*bufio.Writer
	nodes  []string
	seq    map[string]uint64
	values map[string]load.Operation // by key: what a read returns
	ids    int
	index  uint64 // of the last entry
	shared uint64 // of the last entry that all nodes have applied
}

const (
	syntheticSystem = "name: x\nevents: {file: '${dir}/events.jsonl'}"
	syntheticStart  = int64(time.Second)
	syntheticStep   = int64(200 * time.Microsecond) // between two operations
)

func syntheticRun(tb testing.TB, operations int, idle time.Duration) *runfolder.Folder {
	tb.Helper()
	folder, err := runfolder.Create(tb.TempDir(), runfolder.Manifest{}, runfolder.Description{System: []byte(syntheticSystem), Plan: []byte("name: x\ntimeline: [{await: {ops: 1}}]\nexpect: {ok: {get: 1}}")})
	if err != nil {
		tb.Fatal(err)
	}
	s := &synthetic{tb: tb, folder: folder, files: map[string]*bufio.Writer{}, nodes: []string{"n1", "n2", "n3"}, seq: map[string]uint64{}, values: map[string]load.Operation{}}
	state := runfolder.State{Start: syntheticStart, End: syntheticStart + int64(operations+100)*syntheticStep + int64(idle), Served: true, Ending: runfolder.Completed}
	members := []observe.Member{{ID: "n1", Suffrage: observe.Voter}, {ID: "n2", Suffrage: observe.Voter}, {ID: "n3", Suffrage: observe.Voter}}
	for _, node := range s.nodes {
		state.Nodes = append(state.Nodes, runfolder.Node{ID: node, Events: node + ".jsonl"})
		s.event(node, observe.Event{Mono: 1, Event: observe.EventStart, First: 1})
		s.event(node, observe.Event{Mono: 2, Event: observe.EventConfiguration, Committed: true, Members: members})
		s.event(node, observe.Event{Mono: 3, Event: observe.EventVote, Candidate: "n1", Granted: true})
	}
	s.event("n1", observe.Event{Mono: 4, Event: observe.EventRole, Role: observe.RoleLeader})
	s.load(operations, state.End)
	s.samples(state.End)
	s.logs()
	s.write(runfolder.JournalFile, runfolder.Entry{State: &state})
	for _, w := range s.files {
		if err := w.Flush(); err != nil {
			tb.Fatal(err)
		}
	}
	return folder
}

func (s *synthetic) file(name string) *bufio.Writer {
	if s.files[name] == nil {
		file, err := os.Create(filepath.Join(s.folder.Dir, name))
		if err != nil {
			s.tb.Fatal(err)
		}
		s.tb.Cleanup(func() { file.Close() })
		s.files[name] = bufio.NewWriterSize(file, 1<<16)
	}
	return s.files[name]
}

func (s *synthetic) write(name string, value any) {
	if err := json.NewEncoder(s.file(name)).Encode(value); err != nil {
		s.tb.Fatal(err)
	}
}

func (s *synthetic) event(node string, e observe.Event) {
	s.seq[node]++
	e.Node, e.Inc, e.Seq, e.Term = node, "5e50d89453713ccc", s.seq[node], 1
	s.write(node+".jsonl", e)
}

func (s *synthetic) load(operations int, end int64) {
	random := rand.New(rand.NewPCG(1, 2))
	for i := range operations {
		at := syntheticStart + int64(i+8)*syntheticStep
		choice := []struct {
			kind load.Kind
			key  string
		}{{load.Get, "r"}, {load.Get, "r"}, {load.Get, "a"}, {load.Put, "r"}, {load.Put, "r"}, {load.Put, "r"}, {load.Append, "a"}, {load.Append, "a"}}[random.IntN(8)]
		op := load.Operation{Kind: choice.kind, Key: fmt.Sprintf("%s%d.%d", choice.key, random.IntN(16), i/(16*150)), Client: fmt.Sprintf("c%d.1", i%16)}
		s.execute(op, at)
		if s.index >= s.shared+6 || i == operations-1 && s.index > s.shared {
			s.replicate(at)
		}
	}
	for key := range s.values {
		s.execute(load.Operation{Kind: load.Get, Key: key, Client: "f1", Final: true}, end+int64(s.ids)*syntheticStep)
	}
}

func (s *synthetic) execute(op load.Operation, at int64) {
	s.ids++
	op.ID, op.Call, op.Return, op.Outcome, op.Term = s.ids, at-8*syntheticStep, at+7*syntheticStep, load.OK, 1
	op.Attempts = []load.Attempt{{Node: "n1", URL: "http://127.0.0.1:27254", Call: op.Call, Return: op.Return, Status: 200, Outcome: load.OK}}
	value := s.values[op.Key]
	if op.Kind == load.Get {
		op.Found, op.Output, op.Revision, op.Index = value.Found, value.Output, value.Revision, s.index
	} else {
		s.index++
		op.Input, op.Index, op.Revision, op.Session, op.Seq = fmt.Sprintf("%s.%d;", op.Client, op.ID), s.index, s.index, "session-"+op.Client, uint64(op.ID)
		if op.Kind == load.Put {
			value.Output = ""
		}
		s.values[op.Key] = load.Operation{Found: true, Output: value.Output + op.Input, Revision: s.index}
		s.event("n1", observe.Event{Mono: at, Event: observe.EventAppend, First: s.index, Last: s.index, Entries: []observe.Entry{{1, s.index}}})
		s.event("n1", observe.Event{Mono: at, Event: observe.EventDurable, First: s.index, Last: s.index})
	}
	s.write(runfolder.HistoryFile, op)
}

func (s *synthetic) replicate(at int64) {
	batch := observe.Event{First: s.shared + 1, Last: s.index}
	for index := batch.First; index <= batch.Last; index++ {
		batch.Entries = append(batch.Entries, observe.Entry{1, index})
	}
	for _, node := range s.nodes {
		e, role := batch, "follower"
		if node == "n1" {
			role = observe.RoleLeader
		} else {
			e.Mono, e.Event, e.Durable = at+1, observe.EventAppend, true
			s.event(node, e)
		}
		e.Mono, e.Event, e.Durable, e.Role = at+2, observe.EventCommit, false, role
		s.event(node, e)
		e.Mono, e.Event, e.Role = at+3, observe.EventApply, ""
		s.event(node, e)
	}
	s.shared = s.index
}

// samples writes five samples a second for each node, with as many series as a real one has.
func (s *synthetic) samples(end int64) {
	series := map[string]float64{"raft_term": 1}
	for i := range 150 {
		series[fmt.Sprintf(`raft_append_entries_replies_total{peer="n2",result="%d"}`, i)] = 0
	}
	for at := syntheticStart; at < end; at += int64(200 * time.Millisecond) {
		series["raft_monotonic_seconds"] = float64(at) / 1e9
		series["raft_commit_index"] = float64(min(s.index, uint64((at-syntheticStart)/syntheticStep/2)))
		series[`raft_heartbeats_sent_total{peer="n2"}`] = float64(at / int64(120*time.Millisecond))
		for _, node := range s.nodes {
			s.write(runfolder.SamplesFile, observe.Sample{Node: node, Mono: at, Start: 1, Series: series})
		}
	}
}

func (s *synthetic) logs() {
	w := s.file(runfolder.LogsFile)
	for i, node := range s.nodes {
		fmt.Fprintf(w, `%s%q: {"first": 1, "entries": [`, []string{"{", ",", ","}[i], node)
		for index, comma := uint64(1), ""; index <= s.index; index, comma = index+1, "," {
			fmt.Fprintf(w, "%s\n      {\n        \"index\": %d,\n        \"term\": 1,\n        \"checksum\": %[2]d\n      }", comma, index)
		}
		fmt.Fprint(w, "]}")
	}
	fmt.Fprint(w, "}")
}

// judgeSynthetic judges a synthetic run. It has no proxy, so the checks of the wire are unknown; all others must pass.
func judgeSynthetic(tb testing.TB, folder *runfolder.Folder) {
	tb.Helper()
	result, err := Folder(tb.Context(), folder)
	if err != nil || len(result.Findings) < len(public.All())-1 { // raftnode cannot fail the check responses
		tb.Fatalf("%d findings, %v", len(result.Findings), err)
	}
	ofWire := map[string]bool{"witness": true, "witness-agreement": true, "heartbeat-agreement": true, "traffic-agreement": true}
	for _, f := range result.Findings {
		if f.Verdict != check.Pass && !ofWire[f.Check] {
			tb.Errorf("%s: %s: %s", f.Check, f.Verdict, f.Summary)
		}
	}
}

func TestFolder_SyntheticRunPasses(t *testing.T) { judgeSynthetic(t, syntheticRun(t, 3000, 0)) }

// BenchmarkFolder reports the processor time of a verdict, and the peak memory of the process. Run one case at a time for its own peak.
func BenchmarkFolder(b *testing.B) {
	for _, tc := range []struct {
		name       string
		operations int
		idle       time.Duration
	}{{"100k", 100_000, 0}, {"idle-2h", 100, 2 * time.Hour}, {"1M", 1_000_000, 0}} {
		b.Run(tc.name, func(b *testing.B) {
			folder := syntheticRun(b, tc.operations, tc.idle)
			before, _ := usage(b)
			for b.Loop() {
				judgeSynthetic(b, folder)
			}
			after, peak := usage(b)
			b.ReportMetric((after-before).Seconds()/float64(b.N), "cpu-s/op")
			b.ReportMetric(peak, "peak-MB")
		})
	}
}

func usage(b *testing.B) (cpu time.Duration, peakMB float64) {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano()), float64(u.Maxrss) * 1024 / 1e6
}
