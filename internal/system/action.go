package system

import (
	"maps"
	"slices"
	"strings"

	"github.com/expr-lang/expr"

	"whitewater/internal/base/yamlfile"
)

// The actions that steps use by name. A system file may have others under names of its own.
const (
	ActionTransfer = "transfer" // makes the target the leader
	ActionResign   = "resign"   // makes the leader hand over to a node of its choice; it has no target
	ActionAdd      = "add"      // makes the target a voting member
	ActionRemove   = "remove"   // removes the target from the members
	ActionMembers  = "members"  // adds and removes several members in one change; it has no target
	ActionSnapshot = "snapshot"
	ActionCompact  = "compact"
)

// Action is something that an operator can ask of a system: calls that are made in order. Each is repeated until it succeeds.
type Action []Call

// Call is one HTTP request, one command, one text for the driver, or the start or the end of the target's process. Its placeholders refer to the target. With
// the prefix "on.", as in ${on.listen.client}, they refer to the node at which the call is made.
type Call struct {
	On string `yaml:"on"` // OnTarget (default) or OnLeader

	Send    string            `yaml:"send"` // method and URL; a path is relative to the node's client URL
	Body    string            `yaml:"body"`
	Headers map[string]string `yaml:"headers"`
	Run     []string          `yaml:"run"`     // program and arguments
	Ask     string            `yaml:"ask"`     // a text in the system's own language; status is 0, or 1 for a failure, whose text is body
	URL     string            `yaml:"url"`     // for Ask; default: the client URL of the node at which the call is made
	Process string            `yaml:"process"` // ProcessStart or ProcessStop

	// These are expressions over status, body and json. For a command, status is its exit code and body its standard output.
	OK      string            `yaml:"ok"`      // the call has succeeded; default: a status of 2xx, or the exit code 0
	Refused string            `yaml:"refused"` // it has failed, and must not be repeated; default: never
	Save    map[string]string `yaml:"save"`    // values that later calls have as placeholders, by name
}

// The values of Call.On and Call.Process.
const (
	OnTarget     = "target"
	OnLeader     = "leader"
	ProcessStart = "start" // only in the action add: the node must be added before it starts
	ProcessStop  = "stop"  // only in the action remove: the node may exit by itself, and is killed otherwise
)

// Has reports whether the action starts or stops the target's process. "process" is ProcessStart or ProcessStop.
func (a Action) Has(process string) bool {
	return slices.ContainsFunc(a, func(c Call) bool { return c.Process == process })
}

// Upkeep returns the names of the actions that change neither the leader nor the members, in order.
func (s *System) Upkeep() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.Actions)), func(name string) bool { return !IsUpkeep(name) })
}

// IsUpkeep reports whether an action of this name changes neither the leader nor the members.
func IsUpkeep(action string) bool {
	return !slices.Contains([]string{ActionTransfer, ActionResign, ActionAdd, ActionRemove, ActionMembers}, action)
}

// Arguments are what the placeholders of a call refer to.
type Arguments struct {
	On, Target     string   // names of nodes; without a Target, On is the target
	Added, Removed []string // for lists
	Saved          map[string]string
}

// valueOn is the prefix of the placeholders of the node at which a call is made. valueURL is a node's client URL.
const (
	valueOn  = "on."
	valueURL = "url"
)

// Call returns a call with its placeholders replaced, and with an absolute URL.
func (s *System) Call(c Cluster, call Call, a Arguments) Call {
	of := func(name string) values {
		i := slices.IndexFunc(c.Nodes, func(p Place) bool { return p.Name == name })
		return values{system: s, cluster: c, node: i, reader: i, added: a.Added, removed: a.Removed}
	}
	on, target := of(a.On), of(a.On)
	if a.Target != "" {
		target = of(a.Target)
	}
	replace := func(text string) string {
		return yamlfile.Expand(text, func(name string) string {
			if saved, ok := a.Saved[name]; ok {
				return saved
			}
			v := target
			if rest, ok := strings.CutPrefix(name, valueOn); ok {
				v, name = on, rest
			}
			return v.value(name)
		})
	}
	replaceAll := func(texts map[string]string) map[string]string {
		replaced := map[string]string{}
		for name, text := range texts {
			replaced[name] = replace(text)
		}
		return replaced
	}
	if method, path, _ := strings.Cut(call.Send, " "); strings.HasPrefix(path, "/") {
		call.Send = method + " ${" + valueOn + valueURL + "}" + path
	}
	if call.Ask != "" && call.URL == "" {
		call.URL = "${" + valueOn + valueURL + "}"
	}
	done := Call{
		Ask: replace(call.Ask), URL: replace(call.URL),
		On: a.On, Send: replace(call.Send), Body: replace(call.Body), Headers: replaceAll(call.Headers), Process: call.Process,
		OK: replace(call.OK), Refused: replace(call.Refused), Save: replaceAll(call.Save),
	}
	for _, word := range call.Run {
		done.Run = append(done.Run, replace(word))
	}
	return done
}

func validateActions(s *System, v yamlfile.Value) {
	for name, action := range s.Actions {
		at := v.At(name)
		if !partName.MatchString(name) {
			at.Wrong("%q: use a lower-case name, such as defragment", name)
		}
		if len(action) == 0 {
			at.Wrong("has no calls: list them, such as [{send: POST /admin/%s}]", name)
		}
		validateCalls(s, at, name, action)
	}
}

func validateCalls(s *System, at yamlfile.Value, name string, action Action) {
	known := append(s.placeholders(false), valueURL)
	for _, own := range slices.Clone(known) {
		if !strings.HasSuffix(own, yamlfile.AnyPlaceholder) {
			known = append(known, valueOn+own)
		}
	}
	for i, call := range action {
		call.validate(at.At(i), name, known)
		validateQuestion(s, at.At(i), nil, call.Ask, call.URL, known)
		if call.URL != "" && call.Ask == "" {
			at.At(i, "url").Wrong("needs ask: remove it")
		}
		if strings.Contains(call.Send, " /") && !strings.HasPrefix(s.Client.URL, "http") {
			at.At(i, "send").Wrong("client.url is not an HTTP URL: write a whole URL, such as POST http://${on.listen.admin}/compact")
		}
		for _, saved := range slices.Sorted(maps.Keys(call.Save)) {
			if !partName.MatchString(saved) || slices.Contains(known, saved) {
				at.At(i, "save", saved).Wrong("%q: use a lower-case name that no placeholder has", saved)
			}
			known = append(known, saved)
		}
	}
}

func (c Call) validate(v yamlfile.Value, action string, known []string) {
	if kinds := slices.DeleteFunc([]bool{c.Send != "", len(c.Run) > 0, c.Ask != "", c.Process != ""}, func(given bool) bool { return !given }); len(kinds) != 1 {
		v.Wrong("needs exactly one of send, run, ask and process")
	}
	if c.On != "" {
		yamlfile.OneOf(v.At("on"), "node", c.On, []string{OnTarget, OnLeader})
	}
	if c.Process != "" && c.Process != map[string]string{ActionAdd: ProcessStart, ActionRemove: ProcessStop}[action] {
		v.At("process").Wrong("%q: the action add can have start, and the action remove can have stop", c.Process)
	}
	method, url, _ := strings.Cut(c.Send, " ")
	if c.Send != "" && (method != strings.ToUpper(method) || strings.IndexAny(url, "/h$") != 0) {
		v.At("send").Wrong("%q: write a method and a path or a URL, such as POST /admin/compact", c.Send)
	}
	v.At("send").Placeholders(c.Send, known)
	v.At("body").Placeholders(c.Body, known)
	for name, text := range c.Headers {
		v.At("headers", name).Placeholders(text, known)
	}
	for i, word := range c.Run {
		v.At("run", i).Placeholders(word, known)
	}
	validateExpression(v.At("ok"), c.OK, known, c.Ask != "")
	validateExpression(v.At("refused"), c.Refused, known, c.Ask != "")
	for name, text := range c.Save {
		validateExpression(v.At("save", name), text, known, c.Ask != "")
	}
}

// validateExpression checks an expression over an answer. A status and the answer to an ask have further names, which only the node knows.
func validateExpression(v yamlfile.Value, text string, known []string, asked bool) {
	v.Placeholders(text, known)
	var options []expr.Option
	if !asked {
		options = append(options, expr.Env(struct {
			Status int    `expr:"status"`
			Body   string `expr:"body"`
			JSON   any    `expr:"json"`
		}{}))
	}
	compile := func(example string) error {
		_, err := expr.Compile(yamlfile.Expand(text, func(string) string { return example }), options...)
		return err
	}
	if err := compile("0"); text != "" && err != nil && compile("n1") != nil { // a placeholder can also be a field, as in json.${name}
		v.Wrong("%v", err)
	}
}
