package brief

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"

	"whitewater/internal/base/plural"
)

const maxTextRunes = 400

// Line makes one short, printable line of text that may come from the system's output.
func Line(text string) string { return lineOfAtMost(text, maxTextRunes) }

// Headline is a [Line] with room for the output of a crashed service, which often comes last and names the cause.
func Headline(text string) string { return lineOfAtMost(text, 2*maxTextRunes) }

func lineOfAtMost(text string, most int) string {
	text = strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }), " ")
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most]) + "…"
	}
	return text
}

// Count is [plural.Count] with grouped digits.
func Count(n int, noun string) string {
	return Digits(n) + " " + plural.Noun(n, noun)
}

// Digits groups the digits of a count by three.
func Digits(n int) string {
	if n < 1000 {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%s,%03d", Digits(n/1000), n%1000)
}

// Duration returns at most two units, as in "7.5 s", "2 min 5 s" and "8 h".
func Duration(seconds float64) string {
	d := time.Duration(seconds * float64(time.Second)).Round(100 * time.Millisecond)
	if d < time.Minute {
		return fmt.Sprintf("%g s", d.Seconds())
	}
	d = d.Round(time.Second)
	if d < time.Hour {
		return strings.TrimSuffix(fmt.Sprintf("%d min %d s", d/time.Minute, d%time.Minute/time.Second), " 0 s")
	}
	d = d.Round(time.Minute)
	return strings.TrimSuffix(fmt.Sprintf("%d h %d min", d/time.Hour, d%time.Hour/time.Minute), " 0 min")
}

// Roughly returns an estimate in minutes or hours.
func Roughly(d time.Duration) string {
	if d < 2*time.Hour {
		return fmt.Sprintf("%d min", max(1, d.Round(time.Minute)/time.Minute))
	}
	return fmt.Sprintf("%d h", d.Round(time.Hour)/time.Hour)
}
