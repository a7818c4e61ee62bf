package jsonlines

import (
	"io"

	"whitewater/pkg/harness/record"
)

// Deprecated: Use [record.MaxLineBytes].
const MaxLineBytes = record.MaxLineBytes

// Deprecated: Use the types of the same names in package record.
type (
	Reader = record.Reader
	Writer = record.Writer
)

// Deprecated: Use [record.NewReader].
func NewReader(r io.Reader) *Reader { return record.NewReader(r) }

// Deprecated: Use [record.NewWriter].
func NewWriter(w io.Writer) *Writer { return record.NewWriter(w) }
