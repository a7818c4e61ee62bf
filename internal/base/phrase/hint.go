package phrase

// beforeHint stands between an error and the hint that a program has printed below it.
const beforeHint = " … "

// WithError puts an error in front of the hint that was below it. Without an error, it returns only the hint.
func WithError(above, hint string) string {
	if above == "" {
		return hint
	}
	return above + beforeHint + hint
}
