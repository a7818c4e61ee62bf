package jepsen

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"whitewater/internal/check"
	"whitewater/internal/command/jepsen/edn"
)

// Options say how to read and judge a history.
type Options struct {
	Model             string
	Format            string   // edn or json; "": by the content
	Order             string   // file or time; "": that of the file, which its times must not contradict
	Independent       *bool    // whether operations are on independent keys; nil: by the content
	Initial           string   // the first value of a register or a counter, as EDN or JSON; "": none
	ConsistencyModels []string // of transactions; none: strict-serializable
	Anomalies         []string // of transactions: forbidden, whatever the consistency models allow
	Linearizable      bool     // of sets: no read may be stale
	GroupSize         uint     // of long-fork: the keys in a read; 0: any number
	NegativeBalances  bool
	Total             *int64       // of a bank; nil: that of the first read
	Limits            check.Limits // of the search for a linearization
	CheckCommand      string       // see [check.Run]

	initial edn.Value
	demands demands
}

// Validate returns an error for options that no history can be judged by.
func (o Options) Validate() error {
	_, err := o.parse()
	return err
}

// parse fills in the unexported fields, and returns what Model names.
func (o *Options) parse() (k kind, err error) {
	i := slices.Index(Models(), o.Model)
	if i < 0 {
		return k, fmt.Errorf("--model %q: choose one of %s", o.Model, strings.Join(Models(), ", "))
	}
	switch k = kinds()[i]; {
	case o.Format != "" && o.Format != "edn" && o.Format != "json":
		return k, fmt.Errorf("--format %q: choose edn or json", o.Format)
	case o.Order != "" && o.Order != byFile && o.Order != byTime:
		return k, fmt.Errorf("--order %q: choose file or time", o.Order)
	case o.Model != "list-append" && o.Model != "rw-register" && !o.asksOnlyLinearizable(k):
		return k, fmt.Errorf("--consistency-models and --anomalies are for list-append and rw-register, not for %s", o.Model)
	case o.Linearizable && !o.isSet():
		return k, fmt.Errorf("--linearizable is for set and set-full, not for %s", o.Model)
	case o.Model != "bank" && (o.NegativeBalances || o.Total != nil):
		return k, fmt.Errorf("--total-amount and --allow-negative-balances are for bank, not for %s", o.Model)
	case o.Initial != "" && !k.has("cas") && o.Model != "counter" && o.Model != "rw-register":
		return k, fmt.Errorf("--initial-value is for cas-register, rw-register, kv and counter, not for %s", o.Model)
	}
	if o.initial, err = parseValue(o.Initial); err != nil {
		return k, fmt.Errorf("--initial-value %q: write one value as the file would, such as 0 or '\"text\"'", o.Initial)
	}
	if _, whole := o.initial.Int(); o.Model == "counter" && o.Initial != "" && !whole {
		return k, fmt.Errorf("--initial-value %q: the value of a counter is a whole number", o.Initial)
	}
	o.Linearizable = o.Linearizable || o.isSet() && len(words(o.ConsistencyModels)) > 0
	o.demands, err = parseDemands(*o)
	return k, err
}

func (o *Options) isSet() bool { return o.Model == "set" || o.Model == "set-full" }

// asksOnlyLinearizable reports whether the flags for transactions ask for no more than linearizability, of a model that can judge that.
// G0 is the default of elle-cli.
func (o *Options) asksOnlyLinearizable(k kind) bool {
	linear := k.has("cas") || k.has("acquire") || o.isSet()
	return !slices.ContainsFunc(words(o.Anomalies), func(name string) bool { return name != "G0" }) &&
		!slices.ContainsFunc(words(o.ConsistencyModels), func(name string) bool { return !linear || name != "strict-serializable" && name != "linearizable" })
}

// parseValue reads one value, as JSON or else as EDN. A bare word is a string, because a shell removes its quotes.
func parseValue(text string) (value edn.Value, err error) {
	if text == "" {
		return value, nil
	}
	isJSON := json.Valid([]byte(text))
	if !isJSON && text != "nil" && strings.IndexFunc(text, unicode.IsLetter) == 0 {
		text = strconv.Quote(text)
	}
	r := edn.NewReader(strings.NewReader("["+text+"\n]"), isJSON) // the reader opens the outermost list
	read, _, err := r.Next()
	if err != nil {
		return value, err
	}
	read.CopyTo(&value)
	if _, _, err := r.Next(); !errors.Is(err, io.EOF) {
		return value, errors.New("more than one value")
	}
	return value, nil
}
