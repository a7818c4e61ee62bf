package wire

import (
	"bytes"
	"testing"
)

type bulkyArgs struct {
	Before string
	Data   []byte
	Later  uint64
}

func (bulkyArgs) BulkField() string { return "Data" }

func bulkyFrame(t testing.TB, args bulkyArgs) []byte {
	limits := Limits{}.WithDefaults()
	e := newEncoder(newHandle(limits), limits)
	if err := e.encode(args); err != nil {
		t.Fatal(err)
	}
	return e.frame(appendRequestHead(nil, 300, "Test.Bulk"))
}

func decodePartial(partial []byte) (args bulkyArgs, ok bool) {
	_, argument, ok := splitPartial(partial)
	if !ok {
		return args, false
	}
	err := Arriving{argument: argument, dec: newDecoder(newHandle(Limits{}.WithDefaults()))}.Decode(&args)
	return args, err == nil
}

func TestArriving_HasTheOtherFieldsBeforeTheBulk(t *testing.T) {
	want := bulkyArgs{Before: "b", Data: bytes.Repeat([]byte("data"), 100), Later: 1 << 40}
	frame := bulkyFrame(t, want)
	for size := range len(frame) {
		got, ok := decodePartial(frame[:size])
		hasOthers := ok && got.Before == want.Before && got.Later == want.Later
		if got.Data != nil || (size >= len(frame)-len(want.Data) && !hasOthers) {
			t.Fatalf("%d of %d bytes give %+v, %v", size, len(frame), got, ok)
		}
	}
	if got, _ := decodePartial(frame); !bytes.Equal(got.Data, want.Data) {
		t.Errorf("the whole frame has the data %q", got.Data)
	}
}

func FuzzArriving(f *testing.F) {
	frame := bulkyFrame(f, bulkyArgs{Data: []byte("data")})
	f.Add(frame[:len(frame)-1])
	f.Fuzz(func(t *testing.T, partial []byte) {
		if got, _ := decodePartial(partial); len(got.Data)+len(got.Before) > len(partial) {
			t.Fatalf("%d bytes give %+v", len(partial), got)
		}
	})
}
