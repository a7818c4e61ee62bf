package plan

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// Step is one entry of the timeline: an action or a repetition, and when it begins.
type Step struct {
	Name   string             `yaml:"name"`   // default: the action and the step's position, such as kill-3
	ID     string             `yaml:"id"`     // seeds its random choices; default: the name that the file gives, or else the action's text
	As     string             `yaml:"as"`     // a name for the nodes that the action picks, for use in later steps
	At     yamlfile.Duration  `yaml:"at"`     // earliest start, measured from the start of the timeline or of the repetition's round
	After  yamlfile.Duration  `yaml:"after"`  // earliest start, measured from the end of the previous step
	Within yamlfile.Duration  `yaml:"within"` // how long the step may wait without progress; default: see system.System.Patience
	Effect map[string]float64 `yaml:"effect"` // minimum of each effect, or the run is unknown; default: see stage.Fault.Proof
	If     yamlfile.Words     `yaml:"if"`     // the step is left out unless the system has these abilities
	// Process limits the action to one process of its nodes.
	Process string `yaml:"process"`
	// Attempt lets the fault meet one run of the suite, and no other load.
	Attempt bool `yaml:"attempt"`
	// Test is the only one of the suite that the attempt runs, if it passes alone.
	Test string `yaml:"test"`
	// SkipFinalChecks leaves the eventually_ and finally_ commands out of a checkpoint.
	SkipFinalChecks bool `yaml:"skip_final_checks"`

	Action stage.Action // nil if the step repeats others
	Repeat *Repeat      `yaml:"repeat"`

	line     int    // in the file, from 1
	numbered string // the default name
}

// Repeat runs steps again and again: Times rounds, or as many as begin within For. With both, the first limit ends it.
type Repeat struct {
	Times int               `yaml:"times"`
	For   yamlfile.Duration `yaml:"for"`
	Steps []Step            `yaml:"steps"`
	// EachReplica makes one round for each of these nodes that [IsReplica]. The step's As names the node of the round.
	EachReplica selector.Selector `yaml:"each_replica"`
}

// with returns a copy that repeats other steps.
func (r Repeat) with(steps []Step) *Repeat {
	r.Steps = steps
	return &r
}

const (
	keyRepeat = "repeat"
	maxRounds = 1_000_000
)

// MoreKeys implements yamlfile.Extended.
func (Step) MoreKeys() []string { return stage.Keys(step.All()) }

// Key returns the key of the step's action, such as kill, or "repeat".
func (st *Step) Key() string {
	if st.Action == nil {
		return keyRepeat
	}
	return st.Action.Key()
}

func (st *Step) defaultName(position int) string { return fmt.Sprintf("%s-%d", st.Key(), position) }

// Line returns where the step begins in its file; 0 if it was built in code.
func (st *Step) Line() int { return st.line }

// Lines returns the line of each step, in the order of [Walk].
func (s *Plan) Lines() (lines []int) {
	Walk(s.Timeline, func(st *Step) { lines = append(lines, st.line) })
	return lines
}

// SetLines gives the steps the [Plan.Lines] of the plan that this one is a copy of.
func (s *Plan) SetLines(lines []int) {
	Walk(s.Timeline, func(st *Step) {
		if len(lines) > 0 {
			st.line, lines = lines[0], lines[1:]
		}
	})
}

// MarshalYAML implements yaml.Marshaler.
func (st Step) MarshalYAML() (any, error) {
	if st.Name == st.numbered {
		st.Name = ""
	}
	if st.Action == nil {
		return yamlfile.Mapping(yamlfile.Fields(st)...)
	}
	return yamlfile.Mapping(append([]any{st.Key(), st.Action}, yamlfile.Fields(st)...)...)
}

// Seed returns the text that seeds the step's random choices.
func (st *Step) Seed() string {
	switch {
	case st.ID != "":
		return st.ID
	case st.Name != st.numbered || st.Action == nil:
		return st.Name
	}
	text, _ := yamlfile.Write(map[string]any{st.Key(): st.Action, "as": st.As}) // Marshal reports an action that cannot be written
	return fmt.Sprintf("%s-%08x", st.Key(), crc32.ChecksumIEEE(text))
}

// Walk calls visit with each of the steps, and with those that they repeat.
func Walk(steps []Step, visit func(*Step)) {
	for i := range steps {
		visit(&steps[i])
		if r := steps[i].Repeat; r != nil {
			Walk(r.Steps, visit)
		}
	}
}

// HasStep reports whether a condition holds for any step of a plan, including repeated ones.
func HasStep(p *Plan, is func(*Step) bool) (found bool) {
	Walk(p.Timeline, func(st *Step) { found = found || is(st) })
	return found
}

var stepName = regexp.MustCompile(`^[A-Za-z0-9]+([_-][A-Za-z0-9]+)*$`)

// timeline checks the steps of a file in order.
type timeline struct {
	steps int            // checked so far
	seeds map[string]int // how many steps have each seed
}

func (t *timeline) validate(v stage.Value, steps []Step) {
	latest := yamlfile.Duration(0)
	for i := range steps {
		st, at := &steps[i], v.At(i)
		t.steps++
		st.line, at.Step = at.Line(), stage.Step{As: st.As, Within: time.Duration(st.Within)}
		if !st.readAction(at) {
			continue
		}
		t.name(at, st)
		if st.At != 0 && st.At < latest {
			at.At("at").Wrong("an earlier step has a later time than %v: steps run in the order of the file", time.Duration(st.At))
		}
		latest = max(latest, st.At)
		validateAbilities(at.At("if"), st.If)
		st.validateProcess(at.At("process"))
		st.validateAttempt(at)
		st.validateSkipFinalChecks(at.At("skip_final_checks"))
		st.validateEffect(at.At("effect"))
		if st.As != "" {
			st.validateAs(at.At("as"))
		}
		if st.Repeat != nil {
			t.validate(at.At(keyRepeat, "steps"), st.Repeat.Steps)
		}
	}
}

// readAction reads the step's action from the file and checks it. It returns false if the step has none, or several.
func (st *Step) readAction(v stage.Value) bool {
	if r := st.Repeat; r != nil {
		at := v.At(keyRepeat)
		at.At("times").Between(r.Times, 0, maxRounds)
		if st.isForEachReplica() {
			(&step.Bind{Targeted: stage.Targeted{Selector: r.EachReplica}}).Validate(at.At("each_replica"))
		}
		endless := r.Times == 0 && r.For == 0 && !st.isForEachReplica()
		if endless || len(r.Steps) == 0 {
			at.Wrong("needs steps, and times or for, as in {times: 10, steps: […]}")
		}
		for _, key := range st.MoreKeys() {
			if v.At(key).Given() {
				v.Wrong("2 actions (repeat, %s): give each an entry of its own", key)
			}
		}
		return true
	}
	action, ok := stage.ReadOne(v, step.All())
	if ok {
		st.Action = action
		action.Validate(v.At(action.Key()))
	}
	return ok
}

// name gives the step its default name, and an id if an earlier step would make the same random choices.
func (t *timeline) name(v stage.Value, st *Step) {
	if st.Name == "" {
		st.numbered = st.defaultName(t.steps)
		st.Name = st.numbered
	}
	if !stepName.MatchString(st.Name) {
		v.At("name").Wrong("%q: use letters and digits, joined by dashes", st.Name)
	}
	if _, taken := v.File.Steps[st.Name]; taken {
		v.At("name").Wrong("an earlier step has the name %q, too", st.Name)
	}
	v.File.Steps[st.Name] = st.Action
	if _, waits := st.Action.(*step.Await); waits || st.ID != "" {
		return
	}
	seed := st.Seed()
	if t.seeds[seed]++; t.seeds[seed] > 1 {
		st.ID = fmt.Sprintf("%s-%d", seed, t.seeds[seed])
	}
}

func (st *Step) validateEffect(v stage.Value) {
	f, ok := st.Action.(stage.Fault)
	if !ok && len(st.Effect) > 0 {
		v.Wrong("%s does not support the key effect: remove it", st.Key())
		return
	}
	for name := range st.Effect {
		yamlfile.OneOf(v.At(name).Value, "effect of "+st.Key(), name, append([]string{stage.EffectLeaders, stage.EffectTerms, stage.EffectLost}, f.Proof()...))
	}
}

func validateAbilities(v stage.Value, names []string) {
	for _, name := range names {
		if a := system.Ability(name); !a.IsNamed() {
			yamlfile.OneOf(v.Value, "ability", a, system.Abilities())
		}
	}
}

func (st *Step) validateProcess(v stage.Value) {
	if st.Process == "" {
		return
	}
	if _, ok := st.Action.(stage.ProcessAction); !ok {
		v.Wrong("%s acts on whole nodes: remove this key, which is for kill, stop, pause, restart and resume", st.Key())
	} else if a := system.HasProcess(st.Process); a != system.Processes && !a.IsNamed() {
		v.Wrong("%q: write main, others, or a name from the system's processes", st.Process)
	}
}

func (st *Step) validateAs(v stage.Value) {
	b, ok := st.Action.(stage.Binding)
	binds := ok && b.Binds()
	if !binds && !st.isForEachReplica() {
		v.Wrong("%s selects no nodes: remove the key `as`", st.Key())
	}
	if !selector.IsBound(st.As) {
		v.Wrong("%q: use letters and digits with a capital first, such as L1", st.As)
	}
	v.File.Bound = append(v.File.Bound, st.As)
}
