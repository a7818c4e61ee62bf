package fault

import (
	"context"
	"math"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/network/dns"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// DNS disturbs the look-ups of names that nodes make. It outlasts their restarts.
type DNS struct {
	Of    selector.Selector `yaml:"of"`
	Slow  yamlfile.Duration `yaml:"slow"`  // each answer takes so long
	Hang  bool              `yaml:"hang"`  // no answer comes until the fault ends
	Error string            `yaml:"error"` // servfail or nxdomain
}

func (*DNS) Key() string               { return check.FaultDNS }
func (*DNS) Does() string              { return "makes the name look-ups of containers slow, or makes them fail" }
func (d *DNS) Needs() []system.Ability { return append(d.Of.Needs(), system.DNS) }
func (*DNS) EndedBy() stage.Ending     { return stage.ByHeal }
func (*DNS) Proof() []string           { return []string{stage.EffectHits} }

func (*DNS) Possible(_ *stage.Stage, node cluster.Endpoint) bool { return stage.IsPresent(node) }

func (*DNS) Words() stage.Words {
	const what = "the name look-ups of % were disturbed"
	return stage.Words{Began: what, During: what, Ended: "the name look-ups of % worked again"}
}

func (d *DNS) Validate(v stage.Value) {
	v.At("of").Nodes(d.Of)
	switch {
	case d.Slow < 0:
		v.At("slow").Wrong("must not be negative")
	case d.Hang && (d.Slow > 0 || d.Error != ""):
		v.At("hang").Wrong("a look-up that hangs gets no answer: remove slow and error, or hang")
	case d.Error != "":
		yamlfile.OneOf(v.At("error").Value, "error", dns.Failure(d.Error), []dns.Failure{dns.ServerFailure, dns.NoSuchName})
	case d.Slow == 0 && !d.Hang:
		v.Wrong("it would do nothing: add slow, hang or error")
	}
}

func (d *DNS) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	e, err := s.BeginOnNodes(ctx, d, st, d.Of)
	if err != nil {
		return nil, err
	}
	f := dns.Fault{Name: e.ID(), Delay: time.Duration(d.Slow), Error: dns.Failure(d.Error)}
	if d.Hang {
		f.Delay = math.MaxInt64
	}
	for _, node := range e.Nodes {
		f.Machines = append(f.Machines, s.Cluster.LAN().Stack(node))
	}
	for _, l := range s.Cluster.Links() { // so the checks know that these calls may fail
		if slices.Contains(e.Nodes, l.From) {
			e.Links = append(e.Links, [2]string{l.From, l.To})
		}
	}
	s.Record(e)
	s.Cluster.NameServer().Begin(f)
	return e.Nodes, nil
}

// Binds implements [stage.Binding].
func (*DNS) Binds() bool { return true }

// Measure counts the queries that the fault has met.
func (*DNS) Measure(s *stage.Stage, e *stage.Entry) {
	e.Effect[stage.EffectHits] = float64(s.Cluster.NameServer().Hits(e.ID()))
}

func (d *DNS) End(_ context.Context, s *stage.Stage, e *stage.Entry) error {
	s.Cluster.NameServer().End(e.ID())
	d.Measure(s, e)
	return nil
}

func (*DNS) Moves() []stage.Move {
	return []stage.Move{{Weight: 2, Draw: drawDNS, Needs: []system.Ability{system.DNS, system.Peers}, LeastNodes: 2, Cuts: true}}
}

// drawDNS draws what a busy or restarting engine does. That never denies a name which exists.
func drawDNS(e *stage.Episode) {
	target := e.Aim()
	if e.Unlike && !e.System.NeedsMajority && e.Chance(0.5) { // few services make look-ups all the time
		target, e.Target = e.Narrow(selector.All), selector.All
	}
	f := stage.OneOf(e.Dice, DNS{Slow: yamlfile.Duration(e.Between(0.1, 2))}, DNS{Hang: true}, DNS{Error: string(dns.ServerFailure)})
	f.Of = selector.Of(target)
	e.Start(&f)
}
