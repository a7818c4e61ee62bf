package writelog

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/httpname"
)

// mostReads is how many resources a tracker remembers. When there are more, it forgets every second one.
const mostReads = 10_000

// reads remembers what clients have read with GET, and what their other requests may have done to it.
type reads struct {
	byTarget map[address]*read
	words    map[string]touch       // of the requests that may write: words with a digit, and whole paths
	kinds    map[request.Kind]int64 // likewise: when each last ended
	written  bool                   // a request of HTTP other than GET has succeeded
}

type address struct {
	node   string
	port   uint16
	target string
}

// touch is what requests that may write have done with a word.
type touch struct {
	last    int64 // when one ended
	deleted bool  // it was in a DELETE

	previous     int64 // when the one before the last ended
	wrote        marks // the body of the last
	mayBePending bool  // one has failed, or was only accepted
}

// read is the last successful GET of a target, or else the request that has created it.
type read struct {
	Get
	ref   Ref
	born  int64
	shown int64  // from when on a write may have changed what the client saw
	group string // equal for targets that differ only in values

	keys    []string        // a request that may write concerns this resource if it has one of these words
	parents []string        // the paths above it
	written []request.Token // identifiers in the reply that a client had sent once

	shows     fields // nil: no GET has shown all of it
	repeats   int    // how many GETs in a row had shown the same before
	lastWrite int64  // when the last request had ended that may have written it
	// set has the fields that this request has set. The value is nil if its body had that field. Otherwise only a GET before it and one
	// after it suggest so, and the value is what the first has shown.
	set map[string]*value
}

// Get is a client's request that the harness may repeat. It must never be stored.
type Get struct {
	Node         string
	Port         uint16
	Host, Target string
	Header       http.Header
}

func newReads() reads {
	return reads{byTarget: map[address]*read{}, words: map[string]touch{}, kinds: map[request.Kind]int64{}}
}

// valuesIn returns the words of a text that have a digit. Unlike identifiers, they may be short numbers.
func valuesIn(text string) []string {
	words := strings.FieldsFunc(text, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) && c != '-' && c != '_' })
	return slices.DeleteFunc(words, func(word string) bool { return !strings.ContainsFunc(word, unicode.IsDigit) })
}

// noteWrite takes a client's request that may write. One without a reply may have had an effect too.
func (s *reads) noteWrite(r *request.Record, values request.Values) {
	done := cmp.Or(r.Replied, r.Ended) // a kernel may acknowledge the reply only after the next request
	s.kinds[r.Kind] = max(done, s.kinds[r.Kind])
	x := values.Exchange
	if x == nil {
		return
	}
	s.written = s.written || r.Outcome == request.OK
	path, _, _ := strings.Cut(x.Target, "?")
	deletes := x.Method == http.MethodDelete
	mayBePending := r.Outcome != request.OK || r.Status == "202"
	wrote := fieldsOf(x.Body).marks()
	words := append(valuesIn(x.Target+" "+string(x.Body)), strings.TrimSuffix(path, "/"))
	slices.Sort(words)
	for _, word := range slices.Compact(words) {
		old := s.words[word]
		s.words[strings.Clone(word)] = touch{
			last: max(done, old.last), deleted: deletes || old.deleted,
			previous: min(done, old.last), wrote: wrote, mayBePending: mayBePending || old.mayBePending,
		}
	}
}

// noteRead takes a client's request that does not write.
func (s *reads) noteRead(r *request.Record, values request.Values, sent map[request.Token]*sending) {
	x := values.Exchange
	if x == nil || x.Method != http.MethodGet || r.Outcome != request.OK || r.Status != "200" || len(x.Body) > 0 {
		return
	}
	if !s.written { // these clients may write with GET
		return
	}
	get := Get{Node: r.To, Port: r.Port, Host: x.Host, Target: x.Target, Header: x.Header}
	one := &read{Get: get, ref: refOf(r), born: r.Sent, shown: r.Sent}
	earlier := s.byTarget[address{r.To, r.Port, x.Target}]
	if s.remember(one, r.Name, x.Reply, sent) {
		s.noteContent(one, earlier, x.Reply)
	}
}

// noteCreation takes a client's request that may write. If the reply names a new resource on the same server, that counts as read.
func (s *reads) noteCreation(r *request.Record, values request.Values, sent map[request.Token]*sending) {
	x := values.Exchange
	if x == nil || r.Outcome != request.OK || r.Status != "201" {
		return
	}
	created, err := url.Parse(x.Location)
	if err != nil || !strings.HasPrefix(created.Path, "/") || (created.Host != "" && created.Host != x.Host) {
		return
	}
	header := x.Header.Clone()
	maps.DeleteFunc(header, func(name string, _ []string) bool { return strings.HasPrefix(name, "Content-") || name == "Expect" })
	get := Get{Node: r.To, Port: r.Port, Host: x.Host, Target: created.RequestURI(), Header: header}
	s.remember(&read{Get: get, ref: refOf(r), born: r.Sent, shown: r.Replied + 1}, httpname.OfPath(http.MethodGet, get.Target), x.Reply, sent)
}

// remember completes a read. "name" is that of its GET. It returns false if the target is no single resource.
func (s *reads) remember(one *read, name string, reply []byte, sent map[request.Token]*sending) bool {
	if !one.readTarget(name) {
		return false
	}
	for _, word := range request.Identifiers(string(reply)) {
		token := request.TokenOf([]byte(word))
		if origin := sent[token]; origin != nil && origin.times == 1 && !slices.Contains(one.written, token) {
			one.written = append(one.written, token)
			one.keys = append(one.keys, word)
			one.born = min(one.born, origin.first.Sent)
		}
	}
	at := address{one.Node, one.Port, one.Target}
	if earlier := s.byTarget[at]; earlier != nil {
		one.born = min(one.born, earlier.born)
	}
	s.byTarget[at] = one
	if len(s.byTarget) > mostReads {
		s.thinOut()
	}
	return true
}

// readTarget sets the group, the keys and the parents. It returns false for a target without a value, such as a list or a status page.
func (one *read) readTarget(name string) bool {
	path, query, _ := strings.Cut(one.Target, "?")
	path = strings.TrimSuffix(path, "/")
	parameters, _ := url.ParseQuery(query) // it returns those that are well-formed
	keys := slices.Sorted(maps.Keys(parameters))
	one.group = strings.Join(append([]string{one.Node, name}, keys...), " ")
	for i := range len(path) {
		if path[i] == '/' {
			one.parents = append(one.parents, path[:i])
		}
	}
	for _, key := range keys {
		one.keys = append(one.keys, valuesIn(parameters.Get(key))...)
	}
	if !strings.Contains(name, request.Value) {
		one.parents = append(one.parents, path)
		return len(one.keys) > 0
	}
	one.keys = append(one.keys, path)
	if inPath := valuesIn(path); len(inPath) > 0 { // earlier ones may be versions or tenants, which all requests share
		one.keys = append(one.keys, inPath[len(inPath)-1])
	}
	return true
}

func (s *reads) byTime() []*read {
	return slices.SortedFunc(maps.Values(s.byTarget), func(a, b *read) int {
		return cmp.Or(cmp.Compare(a.ref.Sent, b.ref.Sent), cmp.Compare(a.Target, b.Target))
	})
}

func (s *reads) thinOut() {
	for i, one := range s.byTime() {
		if i%2 == 1 {
			delete(s.byTarget, address{one.Node, one.Port, one.Target})
		}
	}
}

// isTouched reports whether a client may have changed a resource after it was read. A deletion counts even before that, because it may
// take effect late.
func (s *reads) isTouched(one *read) bool {
	changes := func(key string) bool { return s.words[key].deleted || s.words[key].last >= one.shown }
	deletesAll := func(path string) bool { return s.words[path].deleted && s.words[path].last >= one.born }
	return slices.ContainsFunc(one.keys, changes) || slices.ContainsFunc(one.parents, deletesAll)
}

// exposure returns [Resource.Exposed].
func (s *reads) exposure(one *read) (kinds int) {
	for _, last := range s.kinds {
		if last >= one.shown {
			kinds++
		}
	}
	return kinds
}
