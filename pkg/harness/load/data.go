package load

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
)

// Data says what the keys and values of [Mixed] are like on their way to the system. With the zero value they are a few letters and digits.
type Data struct {
	KeyBytes   int    `yaml:"key_bytes"`   // keys have many sizes, up to this one
	ValueBytes int    `yaml:"value_bytes"` // values have many sizes, up to this one
	Alphabet   string `yaml:"alphabet"`    // what fills them up: plain (default), text or binary
	Empty      bool   `yaml:"empty"`       // some values have no bytes
}

// The values of Data.Alphabet.
const (
	AlphabetPlain  = "plain"  // letters
	AlphabetText   = "text"   // UTF-8 with quotes, spaces and line ends, but no zero byte
	AlphabetBinary = "binary" // also zero bytes and invalid UTF-8
)

// Alphabets returns the alphabets. Each includes those before it.
func Alphabets() []string { return []string{AlphabetPlain, AlphabetText, AlphabetBinary} }

const (
	maxKeyBytes   = 4 << 10
	maxValueBytes = 512 << 10
)

// Validate returns an error that names every invalid field.
func (d Data) Validate() (err error) {
	if d.KeyBytes < 0 || d.KeyBytes > maxKeyBytes {
		err = fmt.Errorf("key_bytes (%d) must be from 0 to %d", d.KeyBytes, maxKeyBytes)
	}
	if d.ValueBytes < 0 || d.ValueBytes > maxValueBytes {
		err = errors.Join(err, fmt.Errorf("value_bytes (%d) must be from 0 to %d", d.ValueBytes, maxValueBytes))
	}
	if d.rank() < 0 {
		err = errors.Join(err, fmt.Errorf("alphabet (%q) must be plain, text or binary", d.Alphabet))
	}
	return err
}

// Within returns as much of d as a limit allows.
func (d Data) Within(limit Data) Data {
	if d.rank() > limit.rank() {
		d.Alphabet = limit.Alphabet
	}
	d.KeyBytes, d.ValueBytes, d.Empty = min(d.KeyBytes, limit.KeyBytes), min(d.ValueBytes, limit.ValueBytes), d.Empty && limit.Empty
	return d
}

func (d Data) rank() int { return slices.Index(Alphabets(), cmp.Or(d.Alphabet, AlphabetPlain)) }
