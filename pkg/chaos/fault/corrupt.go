package fault

import (
	"errors"
	"fmt"

	"whitewater/pkg/wire"
)

// canCorrupt reports whether body contains f.Field, and either f has a replacement value or the field has a bit to flip.
func (f *Active) canCorrupt(body []byte) bool {
	value, ok := wire.Field(body, f.Field)
	return ok && (f.value != nil || wire.FlippableBits(value) > 0)
}

// Corrupted returns a copy of frame in which the field d.Fault.Field is corrupted. ok is false if nothing was changed.
func (d *Decision) Corrupted(frame wire.Frame) (_ wire.Frame, ok bool) {
	if d.Fault.Type != Corrupt {
		return frame, false
	}
	raw, ok := wire.AppendWithField(nil, frame, d.Fault.Field, func(dst, value []byte) []byte {
		if d.Fault.value != nil {
			return append(dst, d.Fault.value...)
		}
		return wire.AppendFlipped(dst, value, d.Draw)
	})
	if !ok {
		return frame, false
	}
	changed, err := wire.ParseFrame(raw)
	return changed, err == nil
}

func (f Fault) validateCorrupt() error {
	switch {
	case f.Field == "":
		return errors.New("missing required field: field")
	case len(f.Field) > maxFieldBytes:
		return fmt.Errorf("field: %d bytes, more than %d", len(f.Field), maxFieldBytes)
	case f.Value == nil:
		return nil
	}
	value, err := wire.AppendJSON(nil, f.Value)
	if err != nil {
		return fmt.Errorf("value: %w", err)
	}
	if len(value) > maxValueBytes {
		return fmt.Errorf("value: %d bytes as MessagePack, more than %d", len(value), maxValueBytes)
	}
	return nil
}
