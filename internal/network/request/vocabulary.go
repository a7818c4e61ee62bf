package request

import (
	"bytes"
	"slices"
)

// The limits of a vocabulary.
const (
	maxVocabulary = 100_000
	maxSent       = 64 // words of one request
)

// vocabulary numbers the words that the tests send, by their hashes. The numbers show which calls are alike, and nothing of their text.
type vocabulary map[uint64]int

// wordsOf returns [Record.Words].
func (v vocabulary) wordsOf(c *Content) (all []int) {
	add := func(hash uint64, hasDigit bool) {
		if v[hash] == 0 && len(v) < maxVocabulary {
			v[hash] = len(v) + 1
		}
		number := v[hash]
		if hasDigit {
			number = -number
		}
		if number != 0 && len(all) < maxSent && !slices.Contains(all, number) {
			all = append(all, number)
		}
	}
	x := c.exchange
	if x == nil {
		add(c.asked.shape, false)
		return all
	}
	text := slices.Concat([]byte(x.Target), []byte(" "), x.Body)
	for word := range bytes.FieldsFuncSeq(text, func(r rune) bool { return r < 0x80 && !isOfWord(byte(r)) }) {
		add(hashOn(0, word), slices.ContainsFunc(word, isDigit))
	}
	for name := range x.Header {
		add(hashOn(0, []byte(name)), false)
	}
	slices.Sort(all)
	return all
}
