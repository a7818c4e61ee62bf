package findings

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// mostBlamed is the most faults of a scenario that counts as shrunk. In a larger one, most are probably harmless.
const mostBlamed = 8

// closingRemark is where a summary names its command and exit status.
var closingRemark = regexp.MustCompile(`\s*\([^()]*\)$`)

// triggerOf describes a failed run.
func (k *Keeper) triggerOf(o shrink.Outcome) (t campaignfolder.Trigger) {
	for part := range strings.SplitSeq(closingRemark.ReplaceAllString(o.Message, ""), "; ") {
		t.Messages = append(t.Messages, phrase.Kind(part))
	}
	for _, f := range o.Faults {
		if f.Request == nil {
			t.Kinds = append(t.Kinds, kindsOf(k.system, f)...)
		} else if a := k.campaign.AimOf(f.Request); !slices.Contains(t.Aims, a) {
			t.Kinds, t.Aims = append(t.Kinds, kindAt(a)), append(t.Aims, a)
		}
	}
	slices.Sort(t.Kinds)
	t.Kinds = slices.Compact(t.Kinds)
	return t
}

// shrunkTriggers returns the trigger of a shrunk scenario, if that is small and has failed more than once. Only services have triggers:
// among nodes that are alike, nearly any fault can lead to the same bug.
func (k *Keeper) shrunkTriggers(r shrink.Result) []campaignfolder.Trigger {
	if !k.system.Has(system.Services) || shrink.Faults(r.Plan) > mostBlamed || r.Failed < 2 {
		return nil
	}
	return []campaignfolder.Trigger{k.triggerOf(r.Example)}
}

// kindsOf returns the kind of an ordinary fault for each service that it has hit.
func kindsOf(sys *system.System, f check.Fault) (kinds []string) {
	if len(f.Links) > 0 || len(f.Nodes) == 0 {
		return []string{f.Kind}
	}
	if f.Kills() {
		f.Kind = "end"
	}
	for _, node := range f.Nodes {
		kinds = append(kinds, f.Kind+" of "+stage.ServiceOf(sys, node))
	}
	return kinds
}

// kindAt is the same for the actions at a request that leave its two sides in the same position.
func kindAt(a request.Aim) string {
	how := "unanswered" // the callee has done the work, and the caller does not learn of it
	if a.Then.Fails() {
		how = "failed"
	} else if a.Then.WhileIdle() {
		how = string(a.Then) + " after"
	} else if a.Then.Is(request.Hold, request.HoldReply, request.PauseCaller, request.PauseCallee) {
		how = "slow"
	}
	kind := fmt.Sprintf("%s %s from %s to %s", how, a.Name, a.From, a.To)
	if a.FirstStart {
		kind += " in the first start"
	}
	return kind
}

// exposedServices returns the nodes of each service that faults may hit; nil unless the system has several services.
func exposedServices(sys *system.System) map[string][]string {
	if !sys.Has(system.Services) || len(sys.Roles) < 2 {
		return nil
	}
	nodes := map[string][]string{}
	for i, node := range system.NodeNames(sys, sys.Nodes) {
		if role := sys.Roles.Of(i); role.IsExposed() {
			nodes[role.Name] = append(nodes[role.Name], node)
		}
	}
	return nodes
}

// Unblamed returns the aims whose kinds no shrunk failure has. The others would make most runs fail, and so hide further bugs.
// The caller holds the lock.
func (k *Keeper) Unblamed(aims []repertoire.Aim) []repertoire.Aim {
	blamed := map[string]bool{}
	for _, f := range k.failures {
		for _, t := range f.Triggers {
			for _, a := range t.Aims {
				blamed[kindAt(a)] = true
			}
		}
	}
	if len(blamed) == 0 {
		return aims
	}
	return slices.DeleteFunc(slices.Clone(aims), func(a repertoire.Aim) bool { return blamed[kindAt(a.Aim)] })
}
