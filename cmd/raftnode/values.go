package main

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"strconv"
	"strings"
	"time"
)

// value is a flag that writes its value to *at. It implements pflag.Value.
type value[T any] struct {
	at     *T
	kind   string // Type for pflag
	rule   string // describes the valid values, for the error message
	parse  func(text string) (v T, ok bool)
	format func(v T) string
}

// Set implements pflag.Value.
func (v value[T]) Set(text string) error {
	parsed, ok := v.parse(text)
	if !ok {
		return errors.New("must be " + v.rule)
	}
	*v.at = parsed
	return nil
}

// String implements pflag.Value.
func (v value[T]) String() string { return v.format(*v.at) }

// Type implements pflag.Value.
func (v value[T]) Type() string { return v.kind }

func within[T cmp.Ordered](at *T, least, most T, kind, what string, parse func(string) (T, error), format func(T) string) value[T] {
	return value[T]{
		at: at, kind: kind, format: format,
		rule: fmt.Sprintf("%s from %s to %s", what, format(least), format(most)),
		parse: func(text string) (T, bool) {
			v, err := parse(text)
			return v, err == nil && v >= least && v <= most
		},
	}
}

func number(at *int, least, most int) value[int] {
	return within(at, least, most, "int", "a number", strconv.Atoi, strconv.Itoa)
}

// orOff makes the flag value 0 mean "off". It stores 0 as -1, because in the Options structs 0 selects the default.
func orOff(v value[int]) value[int] {
	parse, format := v.parse, v.format
	v.parse = func(text string) (int, bool) {
		n, ok := parse(text)
		if n == 0 {
			n = -1
		}
		return n, ok
	}
	v.format = func(n int) string { return format(max(n, 0)) }
	return v
}

func numberOrOff(at *int, most int) value[int] { return orOff(number(at, 0, most)) }

func sizeOrOff(at *int, most int) value[int] { return orOff(sizeFrom(at, 0, most)) }

func duration(at *time.Duration, least, most time.Duration) value[time.Duration] {
	return within(at, least, most, "duration", "a time", time.ParseDuration, formatDuration)
}

// formatDuration returns "" for a duration that was not set.
func formatDuration(d time.Duration) string {
	if d == 0 {
		return ""
	}
	return d.String()
}

// size is a number of bytes, such as 512, 64KiB, 1MiB or 1GiB.
func size(at *int, most int) value[int] { return sizeFrom(at, 1, most) }

func sizeFrom(at *int, least, most int) value[int] {
	return within(at, least, most, "size", "a number of bytes, such as 512, 64KiB or 1MiB,", parseSize, formatSize)
}

var units = []struct {
	suffix string
	bytes  int
}{{"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}, {"B", 1}, {"", 1}}

func parseSize(text string) (int, error) {
	for _, u := range units {
		if count, ok := strings.CutSuffix(text, u.suffix); ok {
			n, err := strconv.Atoi(count)
			if err == nil && (n < 0 || n > math.MaxInt/u.bytes) {
				err = strconv.ErrRange
			}
			return n * u.bytes, err
		}
	}
	panic("unreachable: the empty suffix of the last unit always matches")
}

func formatSize(n int) string {
	for _, u := range units {
		if n != 0 && n%u.bytes == 0 && u.bytes > 1 {
			return strconv.Itoa(n/u.bytes) + u.suffix
		}
	}
	return strconv.Itoa(n)
}

// boolean is a true/false flag. If "on" is false, the flag stores the opposite value, as --pre-vote does in DisablePreVote.
func boolean(at *bool, on bool) value[bool] {
	return value[bool]{
		at: at, kind: "bool", rule: "true or false",
		parse: func(text string) (bool, bool) {
			v, err := strconv.ParseBool(text)
			return v == on, err == nil
		},
		format: func(v bool) string { return strconv.FormatBool(v == on) },
	}
}

// either is a flag with two values. The second one is stored as true.
func either(at *bool, no, yes string) value[bool] {
	return value[bool]{
		at: at, kind: "string", rule: no + " or " + yes,
		parse: func(text string) (bool, bool) { return text == yes, text == no || text == yes },
		format: func(v bool) string {
			if v {
				return yes
			}
			return no
		},
	}
}

func level(at *slog.Level) value[slog.Level] {
	return value[slog.Level]{
		at: at, kind: "string", rule: "debug, info, warn or error",
		parse: func(text string) (l slog.Level, ok bool) {
			err := l.UnmarshalText([]byte(text))
			return l, err == nil
		},
		format: func(l slog.Level) string { return strings.ToLower(l.String()) },
	}
}
