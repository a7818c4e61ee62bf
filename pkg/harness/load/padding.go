package load

import (
	"context"
	"fmt"
	"math"
	"math/bits"
	"math/rand/v2"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"

	"whitewater/internal/base/plural"
)

// padding gives keys and values the form that [Data] describes, and removes it from what is read. So the history and the checks have only
// the short names. The filler around a name follows from that name, and every byte of it is compared.
type padding struct {
	Data
	seed               uint64
	forKeys, forValues string // the filler

	// An empty value has no name in it. So only one put of each key is sent empty.
	emptied  sync.Map    // the name of that value, by key
	mayEmpty atomic.Bool // no cas expects a value: "" would mean that the key does not exist
}

const (
	// appendsPerValue is how many appends of the largest size make a value of the largest size.
	appendsPerValue = 256
	// nameLetters are the characters of the names of values. No filler has them.
	nameLetters = "c0123456789.;"
)

var valueName = regexp.MustCompile(`^c[0-9.]+;?`)

func newPadding(o Options) *padding {
	r := clientRand(o.Seed, 0, "filler")
	p := &padding{Data: o.Data, seed: o.Seed, forValues: o.Data.filler(r, 2*o.Data.ValueBytes)}
	p.forKeys = strings.NewReplacer("{", "(", "}", ")").Replace(o.Data.filler(r, o.Data.KeyBytes)) // braces choose a shard in Redis
	p.mayEmpty.Store(o.Mix[CAS] == 0)
	return p
}

// filler returns at least so many bytes of the alphabet.
func (d Data) filler(r *rand.Rand, size int) string {
	pieces := strings.Split("abdefxyzABDEFXYZ", "")
	if d.rank() > 0 {
		pieces = append(strings.Split("aZ  \t\n\n\"'\\/%+&=?#,:*$<{}é日😀", ""), "\r\n")
	}
	var b strings.Builder
	for b.Len() < size {
		switch octet := byte(r.Uint32()); {
		case d.Alphabet != AlphabetBinary || r.IntN(2) == 0:
			b.WriteString(pieces[r.IntN(len(pieces))])
		case r.IntN(2000) == 0: // like a block that was never written
			b.Write(make([]byte, 1024))
		case r.IntN(3) == 0:
			b.WriteString([]string{"\x00", "\x00\x00", "\xff"}[r.IntN(3)])
		case strings.IndexByte(nameLetters, octet) < 0:
			b.WriteByte(octet)
		}
	}
	return b.String()
}

// drawSize returns at most "most". Each order of magnitude is equally likely, but limits tend to lie at powers of two.
func drawSize(r *rand.Rand, most int) int {
	size := int(math.Pow(float64(most), r.Float64()))
	if r.IntN(3) == 0 {
		size = 1<<bits.Len(uint(size)) - 1 + r.IntN(3)
	}
	return min(size, most)
}

// around puts a name into a filler.
func (p *padding) around(name, filler string, at int) string {
	if p.Alphabet == AlphabetText { // a character may have been cut
		return strings.ToValidUTF8(filler[:at], "_") + name + strings.ToValidUTF8(filler[at:], "_")
	}
	return filler[:at] + name + filler[at:]
}

// key returns a key as it is sent. Many keys begin with the same bytes.
func (p *padding) key(name string) string {
	r := clientRand(p.seed, 0, name)
	size := max(0, max(drawSize(r, p.KeyBytes), r.IntN(2)*p.KeyBytes)-len(name))
	return p.around(name, p.forKeys[:size], size-r.IntN(2)*r.IntN(size+1))
}

// value returns a value or a token as it is sent.
func (p *padding) value(name string) string {
	if name == "" {
		return ""
	}
	r, most := clientRand(p.seed, 0, name), p.ValueBytes
	if strings.HasSuffix(name, ";") {
		most /= appendsPerValue
	}
	size := max(0, drawSize(r, most)-len(name))
	return p.around(name, p.forValues[r.IntN(p.ValueBytes+1):][:size], r.IntN(size+1))
}

// names undoes value, also for tokens in a row. It describes bytes that nobody wrote, and a check then finds that description.
func (p *padding) names(read string) string {
	var names strings.Builder
	for read != "" {
		name := valueName.FindString(read[max(0, strings.IndexByte(read, nameLetters[0])):])
		written := p.value(name)
		if name == "" {
			return fmt.Sprintf("%s(%s: %.16x)", &names, plural.Count(len(read), "unknown byte"), read)
		}
		if !strings.HasPrefix(read, written) {
			same := 0
			for same < len(read) && read[same] == written[same] {
				same++
			}
			return fmt.Sprintf("%s(%s, damaged after %d of its %d bytes)", &names, strings.TrimSuffix(name, ";"), same, len(written))
		}
		names.WriteString(name)
		read = read[len(written):]
	}
	return names.String()
}

// sendsEmpty gives the same answer for each attempt of an operation.
func (p *padding) sendsEmpty(op *Operation) bool {
	const oneIn = 4
	if p.Empty && op.Kind == Put && op.ID%oneIn == 0 && len(op.Attempts) == 0 && p.mayEmpty.Load() {
		p.emptied.LoadOrStore(op.Key, op.Input)
	}
	name, _ := p.emptied.Load(op.Key)
	return name == op.Input
}

// do makes an attempt with padded keys and values. A nil padding changes nothing.
func (p *padding) do(ctx context.Context, conn Conn, node Node, op *Operation) Reply {
	if p == nil || op.Key == "" {
		return conn.Do(ctx, node, op)
	}
	sent := *op
	sent.Key, sent.Input, sent.ExpectValue = p.key(op.Key), p.value(op.Input), p.value(op.ExpectValue)
	if p.sendsEmpty(op) {
		sent.Input = ""
	}
	reply := conn.Do(ctx, node, &sent)
	sent.Key, sent.Input, sent.ExpectValue, sent.Output = op.Key, op.Input, op.ExpectValue, p.names(sent.Output)
	if reply.Outcome != OK {
		sent.Output = ""
	} else if name, ok := p.emptied.Load(op.Key); ok && op.Kind == Get && sent.Found && sent.Output == "" {
		sent.Output = name.(string)
	} else if op.Kind == Put && sent.Revision != 0 {
		p.mayEmpty.Store(true)
	}
	*op = sent
	return reply
}
