package wire

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"reflect"
	"sync"
	"testing"
	"testing/iotest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/go-msgpack/v2/codec"
)

var fuzzLimits = Limits{MaxFrameBytes: 4096, MaxValues: 512}

func addSeeds(f *testing.F) {
	for _, s := range []string{
		requestHex, responseHex, errorHex, notifyHex, requestHex + requestHex + responseHex, "",
		"940000a178 91 dbffffffff", "940000a178 91 c9ffffffffff", "940000a178 90", "dc0004", "474554202f",
		"940100c0 83a14e02a24f4bc3a45465726d07", "940101a0c0", "940102a4 626f6f6d c0", "940100c0 81 a14e c70005",
		"940000 a9546573742e4563686f 91 81 a1 4e 01", "940000 a9546573742e4563686f 91 81 a1 4e a3616263",
	} {
		f.Add(unhex(f, s))
	}
	item := Item{A: 1, B: 1 << 40, Kind: 2, Data: []byte("data")}
	var body []byte
	codec.NewEncoderBytes(&body, newHandle(fuzzLimits)).MustEncode(Everything{
		Items: []Item{item}, Pointers: []*Item{&item, nil}, Texts: []string{"a"}, Blobs: [][]byte{{1}}, Numbers: []uint64{300},
		Map: map[string]string{"k": "v"}, ByNumber: map[uint64]Item{7: item}, Text: "t", Data: []byte{2}, When: time.Unix(1, 2),
	})
	f.Add(AppendRequest(nil, 0, "Test.Echo", body))
	f.Add(response(0, body...))
}

// scanAll returns copies of all frames, and the error that ended the stream. It panics if ParseFrame disagrees with the scanner.
func scanAll(r io.Reader) (frames []Frame, err error) {
	s := NewScanner(r, fuzzLimits)
	for {
		f, err := s.Next()
		if err != nil {
			return frames, err
		}
		g, err := ParseFrame(bytes.Clone(f.Raw))
		if err != nil {
			panic("ParseFrame refuses what the scanner returned: " + err.Error())
		}
		if !reflect.DeepEqual(f, g) {
			panic("ParseFrame and the scanner differ: " + cmp.Diff(f, g))
		}
		frames = append(frames, g)
		s.Ready() // must not change what Next returns
	}
}

func FuzzScanner(f *testing.F) {
	addSeeds(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		frames, end := scanAll(bytes.NewReader(data))
		slow, slowEnd := scanAll(iotest.OneByteReader(bytes.NewReader(data)))
		if !reflect.DeepEqual(frames, slow) || end.Error() != slowEnd.Error() {
			t.Fatalf("whole: %v, byte by byte: %v\n%s", end, slowEnd, cmp.Diff(frames, slow))
		}
		consumed := 0
		for _, frame := range frames {
			if !bytes.HasPrefix(data[consumed:], frame.Raw) || len(frame.Raw) > fuzzLimits.MaxFrameBytes {
				t.Fatalf("frame %x is not what stands at %d", frame.Raw, consumed)
			}
			consumed += len(frame.Raw)
			agreesWithDecoder(t, frame.Raw)
		}
		switch rest := data[consumed:]; {
		case errors.Is(end, io.EOF) && len(rest) > 0, errors.Is(end, io.ErrUnexpectedEOF) && len(rest) == 0:
			t.Fatalf("%v with %d bytes left", end, len(rest))
		case errors.Is(end, io.ErrUnexpectedEOF):
			if _, err := decodedLength(rest); err == nil {
				t.Fatalf("go-msgpack finds a whole value in %x", rest)
			}
		}
		everyPrefixAgrees(t, data[:min(len(data), 200)], frames, end)
	})
}

// everyPrefixAgrees scans all prefixes of a stream. The frames before the cut must be the same.
func everyPrefixAgrees(t *testing.T, data []byte, whole []Frame, end error) {
	for n := range data {
		frames, cut := scanAll(bytes.NewReader(data[:n]))
		if len(frames) > len(whole) || len(frames) > 0 && !bytes.Equal(frames[len(frames)-1].Raw, whole[len(frames)-1].Raw) {
			t.Fatalf("prefix of %d bytes has other frames", n)
		}
		if !errors.Is(cut, io.EOF) && !errors.Is(cut, io.ErrUnexpectedEOF) && cut.Error() != end.Error() {
			t.Fatalf("prefix of %d bytes ends with %v, the whole with %v", n, cut, end)
		}
	}
}

// decodedLength finds the end of a value by decoding it.
func decodedLength(b []byte) (length int, err error) {
	var raw codec.Raw
	err = codec.NewDecoderBytes(b, newHandle(fuzzLimits)).Decode(&raw)
	return len(raw), err
}

// agreesWithDecoder compares the end of a frame with go-msgpack's, which refuses some frames, for example with deep
// nesting.
func agreesWithDecoder(t *testing.T, frame []byte) {
	if n, err := decodedLength(append(bytes.Clone(frame), 0)); err == nil && n != len(frame) {
		t.Fatalf("go-msgpack ends %x after %d bytes", frame, n)
	}
}

// memConn is a connection that returns the bytes of in after begin is closed, and collects what is written.
type memConn struct {
	net.Conn // for methods that are not called
	begin    chan struct{}
	in       *bytes.Reader
	requests int // begin is closed once so many have been written; 0: it is closed already

	mu  sync.Mutex // guards out
	out bytes.Buffer
}

func (c *memConn) Read(b []byte) (int, error) {
	<-c.begin
	return c.in.Read(b)
}

func (c *memConn) Write(b []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.out.Write(b)
	if written, _ := scanAll(bytes.NewReader(c.out.Bytes())); len(written) == c.requests && c.requests > 0 {
		close(c.begin)
	}
	return len(b), nil
}

func (c *memConn) Close() error                     { return nil }
func (c *memConn) RemoteAddr() net.Addr             { return &net.TCPAddr{} }
func (c *memConn) LocalAddr() net.Addr              { return &net.TCPAddr{} }
func (c *memConn) SetReadDeadline(time.Time) error  { return nil }
func (c *memConn) SetWriteDeadline(time.Time) error { return nil }

// EchoService is the service that the fuzz test calls.
type EchoService struct{}

func (EchoService) Echo(args *Everything, reply *Everything) error {
	*reply = *args
	return nil
}

func FuzzServerCodec(f *testing.F) {
	addSeeds(f)
	server := NewServer(ServerOptions{Limits: fuzzLimits})
	if err := server.Register("Test", EchoService{}); err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		conn := &memConn{begin: make(chan struct{}), in: bytes.NewReader(data)}
		close(conn.begin)
		server.rpc.ServeCodec(newServerCodec(server, &Conn{socket: conn, conn: conn, done: make(chan struct{})}))

		requests, _ := scanAll(bytes.NewReader(data))
		waiting := make(map[uint32]int)
		for _, r := range requests {
			waiting[r.ID]++
		}
		replies, end := scanAll(&conn.out)
		if !errors.Is(end, io.EOF) {
			t.Fatalf("the server's bytes end with %v", end)
		}
		for _, r := range replies {
			if waiting[r.ID]--; r.Kind != Response || waiting[r.ID] < 0 {
				t.Fatalf("nobody asked for %x", r.Raw)
			}
		}
	})
}

func FuzzClientCodec(f *testing.F) {
	addSeeds(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		const calls = 3
		conn := &memConn{begin: make(chan struct{}), in: bytes.NewReader(data), requests: calls}
		dialed := false
		c := NewClient(ClientOptions{Limits: fuzzLimits, Dial: func(context.Context, string) (net.Conn, error) {
			if dialed {
				return nil, errors.New("once is enough")
			}
			dialed = true
			return conn, nil
		}})
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		var waiting []*Call
		for range calls {
			waiting = append(waiting, c.Go(ctx, "Test.Echo", &Item{}, new(Everything), nil))
		}
		for _, call := range waiting {
			if err := call.Wait(); errors.Is(err, context.DeadlineExceeded) {
				if _, remote := errors.AsType[*Error](err); !remote {
					t.Errorf("a call hangs: %v", err)
				}
			}
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
}
