package request

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"iter"
	"slices"
)

// The limits of what is noted of a request, and likewise of its reply.
const (
	MaxScanned     = 2 << 10 // bytes
	maxIdentifiers = 8
)

func isDigit(b byte) bool { return '0' <= b && b <= '9' }

func isOfWord(b byte) bool { return isDigit(b) || 'a' <= b|' ' && b|' ' <= 'z' || b == '-' || b == '_' }

// words returns the words of a text, and whether each looks like an identifier: o2045, job-17, a UUID, or a long number.
func words(text []byte) iter.Seq2[[]byte, bool] {
	const shortest, shortestNumber, longest = 4, 6, 80
	return func(yield func([]byte, bool) bool) {
		for end := 0; end < len(text); end++ {
			start, digits := end, 0
			for ; end < len(text) && isOfWord(text[end]); end++ {
				if isDigit(text[end]) {
					digits++
				}
			}
			if n := end - start; n >= shortest && n <= longest && !yield(text[start:end], digits > 0 && (digits < n || n >= shortestNumber)) {
				return
			}
		}
	}
}

// Identifiers returns the words of a text that look like identifiers.
func Identifiers(text string) (all []string) {
	for word, identifies := range words([]byte(text)) {
		if identifies {
			all = append(all, string(word))
		}
	}
	return all
}

// Token is the hash of an identifier. It is never stored.
type Token uint64

// TokenOf ignores the words before a long identifier, so that the key task-meta-471108 carries 471108.
func TokenOf(identifier []byte) Token {
	const long = 6
	digit := max(0, slices.IndexFunc(identifier, isDigit))
	if rest := identifier[bytes.LastIndexAny(identifier[:digit], "-_")+1:]; len(rest) >= long {
		identifier = rest
	}
	return Token(hashOn(0, identifier))
}

// hashOn continues a hash, with the steps of FNV-1a.
func hashOn(sum uint64, data []byte) uint64 {
	for _, b := range data {
		sum = (sum ^ uint64(b)) * 1099511628211
	}
	return sum
}

// Mark is what is stored of a token. It is so short that very many texts have the same.
type Mark uint16

// Mark returns the mark in a run that has this key.
func (t Token) Mark(key string) Mark {
	sum := sha256.Sum256(append(binary.BigEndian.AppendUint64(make([]byte, 0, 64), uint64(t)), key...))
	return Mark(binary.BigEndian.Uint16(sum[:]))
}

// Content is what is kept in memory of the values of a request and its reply.
type Content struct {
	asked, returned part
	sum             uint64 // equal for equal requests
	keyed           bool   // it has an idempotency key
	secret          bool   // it may hold a password
	effects         Effect
	exchange        *Exchange
}

type part struct {
	tokens  []Token
	scanned int
	shape   uint64 // see [Values.Shape]
}

func (p *part) add(t Token) {
	if len(p.tokens) < maxIdentifiers && !slices.Contains(p.tokens, t) {
		p.tokens = append(p.tokens, t)
	}
}

// Carries implements [Pending].
func (c *Content) Carries(values []byte) {
	values = c.scan(&c.asked, values)
	c.sum = hashOn(c.sum, values)
	if c.exchange != nil {
		c.exchange.Body = append(c.exchange.Body, values...)
	}
}

// Returns implements [Pending].
func (c *Content) Returns(values []byte) {
	values = c.scan(&c.returned, values)
	if c.exchange != nil {
		c.exchange.Reply = append(c.exchange.Reply, values...)
	}
}

// Targets implements [Pending]. A query only tells requests apart, since it often holds credentials.
func (c *Content) Targets(target string, hasKey bool) {
	path, query, _ := bytes.Cut([]byte(target), []byte("?"))
	c.Carries(path)
	c.sum, c.keyed = hashOn(c.sum, query), hasKey
}

// Conceals implements [Pending].
func (c *Content) Conceals() { c.secret = true }

// Include adds the identifiers that another request carries.
func (c *Content) Include(other *Content) {
	if !other.secret {
		for _, t := range other.asked.tokens {
			c.asked.add(t)
		}
	}
}

// scan returns the values as far as it has read them.
func (c *Content) scan(p *part, values []byte) []byte {
	values = values[:min(len(values), MaxScanned-p.scanned)]
	p.scanned += len(values)
	c.secret = c.secret || MentionsSecret(values)
	for word, identifies := range words(values) {
		if identifies && len(p.tokens) < maxIdentifiers {
			p.add(TokenOf(word))
		}
		if !identifies && !slices.ContainsFunc(word, isDigit) {
			p.shape = hashOn(p.shape, word)
		}
	}
	return values
}

func (c *Content) marks(key string) (all []Mark) {
	if c.secret {
		return nil
	}
	for _, t := range slices.Concat(c.asked.tokens, c.returned.tokens) {
		all = append(all, t.Mark(key))
	}
	slices.Sort(all)
	return slices.Compact(all)
}
