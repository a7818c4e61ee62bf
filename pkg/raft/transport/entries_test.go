package transport

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"pgregory.net/rapid"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

func reflecting() *codec.MsgpackHandle { return &codec.MsgpackHandle{WriteExt: true} }

// Released nodes and proxies use go-msgpack. A new field that AppendMsgpack lacks makes this test fail too.
func TestAppendEntriesArgs_HasTheBytesOfGoMsgpack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		args := AppendEntriesArgs{AppendEntriesRequest: rapid.Make[protocol.AppendEntriesRequest]().Draw(t, "request")}
		for _, field := range []*string{&args.Cluster, (*string)(&args.From), (*string)(&args.To), &args.Directory, &args.Address, &args.ReadMode} {
			*field = rapid.StringN(0, 300, -1).Draw(t, "text")
		}
		args.ElectionTimeout = rapid.Uint64().Draw(t, "election timeout")
		args.HeartbeatInterval = rapid.Uint64().Draw(t, "heartbeat interval")
		size := rapid.SampledFrom([]int{-1, 0, 255, 256, 65535, 65536}).Draw(t, "size")
		if size >= 0 {
			args.Entries = append(args.Entries, protocol.Entry{Data: make([]byte, size)}, protocol.Entry{})
		}
		var want []byte
		if err := codec.NewEncoderBytes(&want, reflecting()).Encode(args); err != nil {
			t.Fatal(err)
		}
		entries, _ := wire.Field(want, "Entries")
		field := append(wire.AppendString(nil, "Entries"), entries...)
		want = append(bytes.Replace(want, field, nil, 1), field...)
		if got := args.AppendMsgpack(nil); !bytes.Equal(got, want) {
			t.Fatalf("got  %.300x\nwant %.300x", got, want)
		}
		var parsed AppendEntriesArgs
		if ok := parsed.ParseMsgpack(want); !ok {
			t.Fatal("the usual form was left to reflection")
		}
		clear(want)
		if !reflect.DeepEqual(withoutEmpty(parsed), withoutEmpty(args)) {
			t.Fatalf("parsed as %+v", parsed)
		}
	})
}

// withoutEmpty replaces empty slices by nil.
func withoutEmpty(a AppendEntriesArgs) AppendEntriesArgs {
	a.Entries = append([]protocol.Entry(nil), a.Entries...)
	for i := range a.Entries {
		a.Entries[i].Data = append([]byte(nil), a.Entries[i].Data...)
	}
	return a
}

// Whatever ParseMsgpack accepts must mean the same to go-msgpack.
func FuzzAppendEntriesArgs(f *testing.F) {
	f.Add(AppendEntriesArgs{Header{From: "n1"}, protocol.AppendEntriesRequest{Term: 1 << 40, Entries: []protocol.Entry{{Index: 300, Data: []byte("x")}}}}.AppendMsgpack(nil))
	for _, body := range []string{
		"\x81\xa7Entries\x91\x81\xa4Kind\xcd\x01\x00", "\x81\xa4Term\xff", "\x81\xa4Term\xa1x", "\x81\xa3New\x01", "\x81\xa7Entries\x91\xc0", "\x81\xa2To\xc4\x01n", "\xc0",
		"\x82\xa7Entries\x91\x81\xa4Term\x01\xa7Entries\x91\x80",
	} {
		f.Add([]byte(body))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		var got, want AppendEntriesArgs
		if rest, _, whole := wire.Skip(body); !whole || len(rest) > 0 || !got.ParseMsgpack(body) {
			return
		}
		if err := codec.NewDecoderBytes(body, reflecting()).Decode(&want); err != nil || !reflect.DeepEqual(withoutEmpty(got), withoutEmpty(want)) {
			t.Fatalf("parsed as %+v, but decoded as %+v, %v", got, want, err)
		}
	})
}
