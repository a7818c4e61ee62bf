package edn

// maxPlainDigits is the length up to which every number fits into 64 bits.
const maxPlainDigits = 18

// plainItems reads the keywords, natural numbers and strings without escapes that follow, and returns their count. They are most of a
// history. It is only a faster way: it stops before anything else, and before an item that may go on beyond the buffer.
func (r *Reader) plainItems() int64 {
	text, i, before := r.buffer[r.start:], r.pos-r.start, len(r.nodes)
	for i < len(text) && len(r.nodes) < MaxItems {
		c := text[i]
		if c == ' ' || c == ',' || c == ':' && r.json {
			i++
			continue
		}
		kind, number, end := Nil, int64(0), len(text)
		switch {
		case c == ':':
			kind, end = Keyword, tokenEnd(text, i+1)
		case c-'0' <= 9:
			kind = Integer
			number, end = plainNumber(text, i)
		case c == '"':
			kind, end = String, plainStringEnd(text, i)
		}
		if end == len(text) {
			break
		}
		r.nodes = append(r.nodes, node{})
		r.nodes[len(r.nodes)-1].set(kind, number, i, end, 1)
		i = end
	}
	r.pos = r.start + i
	return int64(len(r.nodes) - before)
}

// tokenEnd returns the index of the next space or punctuation, or else len(text).
func tokenEnd(text []byte, i int) int {
	for i < len(text) && classes[text[i]] == inToken {
		i++
	}
	return i
}

// plainNumber returns a token of digits as a number, and its end. The end is len(text) for any other token.
func plainNumber(text []byte, from int) (number int64, end int) {
	for end = from; end < len(text) && text[end]-'0' <= 9; end++ {
		number = 10*number + int64(text[end]-'0')
	}
	if end-from > maxPlainDigits || end < len(text) && classes[text[end]] == inToken {
		end = len(text)
	}
	return number, end
}

// plainStringEnd returns the index after a string without escapes and line breaks, or else len(text).
func plainStringEnd(text []byte, from int) int {
	for i := from + 1; i < len(text) && text[i] != '\\' && text[i] != '\n'; i++ {
		if text[i] == '"' {
			return i + 1
		}
	}
	return len(text)
}
