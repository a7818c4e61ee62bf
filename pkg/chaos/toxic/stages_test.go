package toxic

import (
	"bytes"
	"fmt"
	"math/bits"
	"strings"
	"testing"
	"time"
)

// stages is a chain that a test feeds by a clock of its own.
type stages struct {
	Chain
	t   *testing.T
	at  Site
	now time.Time
}

func newStages(t *testing.T, toxics ...Attributes) *stages {
	s := &stages{t: t, at: Site{Seed: 1, Link: "l", Number: 1}, now: time.Unix(1000, 0)}
	s.use(toxics...)
	return s
}

// use puts toxics in force; those of the same place and type keep their stage, as after an update.
func (s *stages) use(all ...Attributes) {
	var toxics []*Toxic
	for i, a := range all {
		id := new(int)
		if i < len(s.slots) && fmt.Sprintf("%T", s.slots[i].toxic.Attributes) == fmt.Sprintf("%T", a) {
			id = s.slots[i].toxic.ID
		}
		toxics = append(toxics, &Toxic{ID: id, Name: fmt.Sprint(i), Toxicity: 1, Attributes: a})
	}
	s.Sync(s.now, toxics, s.at)
}

func (s *stages) feed(text string) { s.Push(s.now, Chunk{Data: []byte(text), Received: s.now}) }

func (s *stages) feedEnd() { s.Push(s.now, Chunk{Received: s.now, End: EndStream}) }

// takes wants what comes out now: chunks, joined by spaces, and ends in angle brackets.
func (s *stages) takes(want string) {
	s.t.Helper()
	var got []string
	for {
		x, ok, _ := s.Pop(s.now)
		if !ok {
			break
		}
		got = append(got, map[End]string{EndNone: string(x.Data), EndStream: "<end>", EndLast: "<last>", EndClose: "<close>", EndReset: "<reset>"}[x.End])
		if x.End == EndClose || x.End == EndReset {
			break
		}
	}
	if joined := strings.Join(got, " "); joined != want {
		s.t.Fatalf("at %v: came out %q, want %q", s.now.Sub(time.Unix(1000, 0)), joined, want)
	}
}

// next moves the clock to when something is due, which must be after so long.
func (s *stages) next(after time.Duration) {
	s.t.Helper()
	due := s.Advance(s.now)
	if got := due.Sub(s.now); due.IsZero() || got != after {
		s.t.Fatalf("next due after %v (%v), want %v", got, due, after)
	}
	s.now = due
}

func (s *stages) nothingDue() {
	s.t.Helper()
	if due := s.Advance(s.now); !due.IsZero() {
		s.t.Fatalf("due in %v, want never", due.Sub(s.now))
	}
}

func TestSlowClose_DelaysTheEndAlone(t *testing.T) {
	s := newStages(t, &slowClose{Delay: 50})
	s.feed("data")
	s.takes("data")
	s.feedEnd()
	s.takes("")
	s.next(50 * time.Millisecond)
	s.takes("<end>")
}

func TestSlowClose_UpdateAndRemoval(t *testing.T) {
	s := newStages(t, &slowClose{Delay: 50})
	s.feedEnd()
	s.use(&slowClose{Delay: 80})
	s.takes("")
	s.next(80 * time.Millisecond)
	s.now = s.now.Add(-time.Millisecond)
	s.takes("")
	s.use()
	s.takes("<end>")
}

func TestSlicer_SlicesAndPauses(t *testing.T) {
	s := newStages(t, &slicer{AverageSize: 3, Delay: 200})
	s.feed("abcdefgh")
	s.takes("abc")
	s.next(200 * time.Microsecond)
	s.takes("def")
	s.next(200 * time.Microsecond)
	s.takes("gh")
	s.feed("x")
	s.next(200 * time.Microsecond)
	s.takes("x")
}

func TestSlicer_SizesVaryAroundTheAverage(t *testing.T) {
	s := newStages(t, &slicer{AverageSize: 100, SizeVariation: 30})
	s.feed(strings.Repeat("x", 100_000))
	sizes := make(map[int]int)
	n := 0
	for {
		x, ok, _ := s.Pop(s.now)
		if !ok {
			break
		}
		n++
		sizes[len(x.Data)]++
		if len(x.Data) > 130 || len(x.Data) < 70 && s.Held() > 0 {
			t.Fatalf("a slice of %d bytes", len(x.Data))
		}
	}
	if n < 900 || n > 1100 || len(sizes) < 50 {
		t.Errorf("%d slices of %d sizes, want about 1000 of 61", n, len(sizes))
	}
}

// What would break Toxiproxy's: no size at all, and a variation above the average.
func TestSlicer_AnySizes(t *testing.T) {
	s := newStages(t, &slicer{})
	s.feed("whole")
	s.takes("whole")
	s.use(&slicer{AverageSize: 1, SizeVariation: 1 << 62})
	s.feed(strings.Repeat("y", 1000))
	got := 0
	for {
		x, ok, _ := s.Pop(s.now)
		if !ok {
			break
		}
		if len(x.Data) == 0 {
			t.Fatal("an empty slice")
		}
		got += len(x.Data)
	}
	if got != 1000 || s.Held() != 0 {
		t.Errorf("%d bytes, %d held", got, s.Held())
	}
}

func TestSlicer_RemovalLetsTheRestGo(t *testing.T) {
	s := newStages(t, &slicer{AverageSize: 2, Delay: 1_000_000})
	s.feed("abcdef")
	s.takes("ab")
	s.use()
	s.takes("cdef")
}

func TestLimitData_PassesSoManyBytesAndCloses(t *testing.T) {
	s := newStages(t, &limitData{Bytes: 5})
	s.feed("abc")
	s.takes("abc")
	s.feed("defgh")
	s.takes("de <last>")
	s.feed("more")
	s.takes("")
}

func TestLimitData_ClosesAtTheLimitExactly(t *testing.T) {
	s := newStages(t, &limitData{Bytes: 3})
	s.feed("abc")
	s.takes("abc <last>")
}

func TestLimitData_CounterSurvivesUpdates(t *testing.T) {
	s := newStages(t, &limitData{Bytes: 5})
	s.feed("abcd")
	s.takes("abcd")
	s.use(&limitData{Bytes: 7})
	s.feed("efgh")
	s.takes("efg <last>")

	s = newStages(t, &limitData{Bytes: 5})
	s.feed("abcd")
	s.takes("abcd")
	s.use(&limitData{Bytes: 2}) // lower than what has passed
	s.takes("<last>")
}

func TestLimitData_OfZeroClosesAtTheFirstByte(t *testing.T) {
	s := newStages(t, &limitData{})
	s.takes("")
	s.nothingDue()
	s.feed("a")
	s.takes("<last>")
	s = newStages(t, &limitData{})
	s.feedEnd()
	s.takes("<end>")
}

// The bytes before the end go through the toxics behind it, and so does the end.
func TestLimitData_EndsAfterWhatItPassed(t *testing.T) {
	s := newStages(t, &limitData{Bytes: 2}, &latency{Latency: 10}, &slowClose{Delay: 5})
	s.feed("abc")
	s.takes("")
	s.next(10 * time.Millisecond)
	s.takes("ab")
	s.next(5 * time.Millisecond)
	s.takes("<last>")
}

func TestPacketLoss_DropsAShare(t *testing.T) {
	for _, row := range []struct {
		attributes packetLoss
		low, high  int // of 1000 that pass
	}{
		{packetLoss{}, 1000, 1000},
		{packetLoss{Correlation: 1}, 1000, 1000},
		{packetLoss{LossRate: 1}, 0, 0},
		{packetLoss{LossRate: 0.25}, 700, 800},
		{packetLoss{LossRate: 0.25, Correlation: 0.5}, 450, 550}, // share lost L = 0.25 (1-L) + 0.75 L, so a half
		{packetLoss{LossRate: 0.1, Correlation: 0.9}, 1, 300},    // for ever once it has begun
	} {
		s := newStages(t, &row.attributes)
		passed := 0
		for range 1000 {
			s.feed("x")
			if _, ok, _ := s.Pop(s.now); ok {
				passed++
			}
		}
		if passed < row.low || passed > row.high || s.Held() != 0 {
			t.Errorf("%+v: %d of 1000 passed, %d bytes held", row.attributes, passed, s.Held())
		}
		s.feedEnd()
		s.takes("<end>")
	}
}

// The same seed and connection lose the same reads; another connection loses others.
func TestPacketLoss_IsDrawnPerConnection(t *testing.T) {
	fates := func(number uint64) string {
		s := &stages{t: t, at: Site{Seed: 7, Link: "l", Number: number}, now: time.Unix(1000, 0)}
		s.use(&packetLoss{LossRate: 0.5})
		fates := ""
		for range 64 {
			s.feed("x")
			_, ok, _ := s.Pop(s.now)
			fates += map[bool]string{true: ".", false: "-"}[ok]
		}
		return fates
	}
	if first, again, other := fates(1), fates(1), fates(2); first != again || first == other {
		t.Errorf("connection 1: %s and %s, connection 2: %s", first, again, other)
	}
}

// Of a frame all slices are lost or none, and what the table of calls has of it is given back.
func TestPacketLoss_LosesWholeFrames(t *testing.T) {
	s := &stages{t: t, at: Site{Seed: 1, Link: "l", Number: 1, Framed: true}, now: time.Unix(1000, 0)}
	s.use(&slicer{AverageSize: 2}, &packetLoss{LossRate: 0.5})
	lost := 0
	for call := range uint32(100) {
		s.Push(s.now, Chunk{Data: []byte("frames"), Begins: true, Call: call + 1})
		got := 0
		for {
			x, ok, _ := s.Pop(s.now)
			if !ok {
				break
			}
			got += len(x.Data)
		}
		calls := s.TakeLost()
		switch {
		case got == 6 && len(calls) == 0:
		case got == 0 && len(calls) == 1 && calls[0] == call+1:
			lost++
		default:
			t.Fatalf("%d bytes of a frame passed, calls given back: %v", got, calls)
		}
	}
	if lost < 30 || lost > 70 {
		t.Errorf("%d of 100 lost", lost)
	}
}

func TestCorrupt_Every(t *testing.T) {
	s := newStages(t, &corrupt{Every: 4})
	sent := bytes.Repeat([]byte{0}, 30)
	var got []byte
	for _, n := range []int{1, 2, 3, 5, 7, 11, 1} { // chunk boundaries do not matter
		s.Push(s.now, Chunk{Data: bytes.Clone(sent[:n])})
		x, _, _ := s.Pop(s.now)
		got = append(got, x.Data...)
	}
	for i, b := range got {
		if flipped := bits.OnesCount8(b); flipped != map[bool]int{true: 1}[i%4 == 3] {
			t.Errorf("byte %d has %d bits flipped", i, flipped)
		}
	}
}

func TestCorrupt_Rate(t *testing.T) {
	for rate, bounds := range map[float64][2]int{0: {0, 0}, 0.01: {850, 1150}, 0.5: {49_000, 51_000}, 1: {100_000, 100_000}, 1e-300: {0, 0}} {
		s := newStages(t, &corrupt{Rate: rate})
		flipped := 0
		for range 100 {
			s.Push(s.now, Chunk{Data: make([]byte, 1000)})
			x, _, _ := s.Pop(s.now)
			flipped += len(x.Data) - bytes.Count(x.Data, []byte{0})
		}
		if flipped < bounds[0] || flipped > bounds[1] {
			t.Errorf("rate %v: %d of 100000 bytes flipped", rate, flipped)
		}
	}
}

// Data is swallowed, the end of the stream is not: a client that went away does not leave its connection behind.
func TestTimeout_PassesTheEnd(t *testing.T) {
	s := newStages(t, &timeout{})
	s.feed("x")
	s.takes("")
	s.nothingDue()
	s.feedEnd()
	s.takes("<end>")
	s.use()
	s.takes("<close>")
}

func TestTimeout_CountsFromTheLastChunk(t *testing.T) {
	s := newStages(t, &timeout{Timeout: 30})
	s.next(30 * time.Millisecond)
	s.now = s.now.Add(-time.Millisecond)
	s.feed("x")
	s.takes("")
	s.next(30 * time.Millisecond)
	s.takes("<close>")
}

func TestChain_RemovalKeepsOrder(t *testing.T) {
	now := time.Unix(1000, 0)
	a := &Toxic{ID: new(int), Name: "a", Toxicity: 1, Attributes: &latency{Latency: 10}}
	b := &Toxic{ID: new(int), Name: "b", Toxicity: 1, Attributes: &latency{Latency: 20}}
	var c Chain
	c.Sync(now, []*Toxic{a, b}, Site{})
	c.Push(now, Chunk{Data: []byte("1"), Received: now})
	c.Advance(now.Add(15 * time.Millisecond)) // 1 is in b
	c.Push(now, Chunk{Data: []byte("2"), Received: now.Add(15 * time.Millisecond)})
	c.Sync(now, []*Toxic{a}, Site{})
	c.Push(now, Chunk{Data: []byte("3"), Received: now.Add(15 * time.Millisecond)})
	c.Sync(now, nil, Site{})
	got := ""
	for {
		x, ok, _ := c.Pop(now)
		if !ok {
			break
		}
		got += string(x.Data)
	}
	if got != "123" || c.Active() || c.Held() != 0 {
		t.Errorf("came out as %q, active %v, held %d", got, c.Active(), c.Held())
	}
}

// People use a huge rate to mean no limit. It must not overflow into slices of one byte.
func TestBandwidth_HugeRate(t *testing.T) {
	now := time.Now()
	s := (&bandwidth{Rate: 100_000_000}).stage(now, nil, Site{})
	s.push(now, Chunk{Data: []byte("whole")})
	if got, _, _ := s.pop(now.Add(time.Millisecond)); string(got.Data) != "whole" {
		t.Errorf("first slice %q, want the whole chunk", got.Data)
	}
}
