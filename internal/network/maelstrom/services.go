package maelstrom

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
)

// service is one of the services that Maelstrom offers to nodes.
type service interface {
	// handle executes a request of a node and returns the body of the response.
	handle(src string, request json.RawMessage) map[string]any
}

// newServices returns all services by name, without data.
func newServices() map[string]service {
	return map[string]service{
		"lin-kv":  &store{staleness: 0, positions: map[string]int{}, keys: map[string][]version{}},
		"seq-kv":  &store{staleness: 32, positions: map[string]int{}, keys: map[string][]version{}},
		"lww-kv":  newReplicas(2),
		"lin-tso": &oracle{},
	}
}

// Services returns the names of the services.
func Services() []string { return slices.Sorted(maps.Keys(newServices())) }

// request is a request to a service. Keys and values can be any JSON, and a missing one is null.
type request struct {
	Type                 string
	Key, Value, From, To value
	Create               bool
}

// value is a JSON value with sorted keys and without spaces, so == compares values.
type value string

// parseRequest reads the fields by their exact names, which a struct would not do, and ignores all others.
func parseRequest(body json.RawMessage) (request, error) {
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber() // large numbers stay exact
	var fields map[string]any
	if err := d.Decode(&fields); err != nil {
		return request{}, err
	}
	field := func(name string) value {
		text, _ := json.Marshal(fields[name]) // it came from JSON
		return value(text)
	}
	kind, _ := fields["type"].(string)
	create := field("create_if_not_exists")
	return request{kind, field("key"), field("value"), field("from"), field("to"), create != "null" && create != "false"}, nil
}

// register is one key as a request sees it.
type register interface {
	read() (value, bool)
	write(value)
}

// execute carries out a request for a key.
func (r request) execute(key register) map[string]any {
	current, exists := key.read()
	switch {
	case r.Type == "write":
		key.write(r.Value)
		return map[string]any{"type": "write_ok"}
	case r.Type != "read" && r.Type != "cas":
		return (&Error{CodeNotSupported, fmt.Sprintf("%q: this service has read, write and cas", r.Type)}).body()
	case !exists && !(r.Type == "cas" && r.Create):
		return (&Error{CodeNoKey, "key does not exist"}).body()
	case r.Type == "read":
		return map[string]any{"type": "read_ok", "value": json.RawMessage(current)}
	case exists && current != r.From:
		return (&Error{CodePrecondition, fmt.Sprintf("the value is %s, not %s", current, r.From)}).body()
	}
	key.write(r.To)
	return map[string]any{"type": "cas_ok"}
}

// store is a key-value service. It is linearizable if staleness is 0, and sequentially consistent otherwise. Then a request first meets a
// random old state, but never one older than its node has already seen. Only if it would change that state, it meets the newest one. So as
// in Maelstrom, a cas can fail on an old value, and to write the same value again does not make later reads fresh.
type store struct {
	staleness int // a read can miss at most this many of the newest writes
	writes    int
	positions map[string]int       // by node: the state that it has seen, as a number of writes
	keys      map[string][]version // in the order of the writes; versions that no read can see are removed
}

type version struct {
	write int
	value value
}

func (s *store) handle(src string, text json.RawMessage) map[string]any {
	r, err := parseRequest(text)
	if err != nil {
		return (&Error{CodeMalformed, err.Error()}).body()
	}
	oldest := max(s.positions[src], s.writes-s.staleness)
	at := oldest + rand.IntN(s.writes-oldest+1)
	old := &tried{register: &stored{s, string(r.Key), at}}
	response := r.execute(old)
	if old.changed {
		response = r.execute(&stored{s, string(r.Key), s.writes})
		at = s.writes
	}
	s.positions[src] = at
	return response
}

// tried is a register that only notes whether a write would change it.
type tried struct {
	register
	changed bool
}

func (t *tried) write(v value) {
	current, exists := t.read()
	t.changed = !exists || current != v
}

// stored is one key of a store, as of an earlier state: a read ignores writes whose number is greater than the field "at".
type stored struct {
	store *store
	key   string
	at    int
}

func (k *stored) read() (value, bool) {
	for _, v := range slices.Backward(k.store.keys[k.key]) {
		if v.write <= k.at {
			return v.value, true
		}
	}
	return "", false
}

func (k *stored) write(v value) {
	s := k.store
	s.writes++
	versions := append(s.keys[k.key], version{s.writes, v})
	for len(versions) > 1 && versions[1].write <= s.writes-s.staleness {
		versions = versions[1:]
	}
	s.keys[k.key] = versions
}

// replicas is an eventually consistent store: each request goes to a random replica, and replicas exchange their values at random. The
// last write wins, by the clocks of the replicas.
type replicas []*replica

type replica struct {
	clock int
	keys  map[string]version
}

func newReplicas(n int) replicas {
	var all replicas
	for range n {
		all = append(all, &replica{keys: map[string]version{}})
	}
	return all
}

func (all replicas) handle(_ string, text json.RawMessage) map[string]any {
	r, err := parseRequest(text)
	if err != nil {
		return (&Error{CodeMalformed, err.Error()}).body()
	}
	all[rand.IntN(len(all))].merge(all[rand.IntN(len(all))])
	return r.execute(&replicated{all[rand.IntN(len(all))], string(r.Key)})
}

func (r *replica) merge(from *replica) {
	r.clock = max(r.clock, from.clock)
	for key, theirs := range from.keys {
		ours, ok := r.keys[key]
		if !ok || theirs.write > ours.write || theirs.write == ours.write && theirs.value > ours.value {
			r.keys[key] = theirs
		}
	}
}

// replicated is a key of one replica.
type replicated struct {
	*replica
	key string
}

func (k *replicated) read() (value, bool) {
	v, ok := k.keys[k.key]
	return v.value, ok
}

func (k *replicated) write(v value) {
	k.clock++
	k.keys[k.key] = version{k.clock, v}
}

// oracle returns increasing numbers.
type oracle struct{ next int }

func (o *oracle) handle(_ string, text json.RawMessage) map[string]any {
	if r, _ := parseRequest(text); r.Type != "ts" { // an error leaves the type empty
		return (&Error{CodeNotSupported, fmt.Sprintf("%q: this service has only ts", r.Type)}).body()
	}
	o.next++
	return map[string]any{"type": "ts_ok", "ts": o.next - 1}
}
