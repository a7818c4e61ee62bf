package labnode

import "slices"

// need is a name from the paper that scenarios look for in messages.
type need struct {
	call   string // the RPC
	use    string // matches the expressions that use the name; "": all messages of the RPC need it
	advice string
	met    func(c call) bool // reports whether a handler of the RPC has the name
}

func needs() []need {
	exists := func(call) bool { return true }
	return []need{
		{appendEntries, "", "no RPC that replicates entries was recognised: call its handler AppendEntries, and its list of entries Entries", carriesEntries},
		{requestVote, "", "no RPC that asks for votes was recognised: call its handler RequestVote", exists},
		{installSnapshot, "", "no RPC that sends a snapshot was recognised: call its handler InstallSnapshot", exists},
		{
			appendEntries, `\bSuccess\b`, "the result in the reply to AppendEntries was not recognised: give the reply a bool called Success",
			func(c call) bool { return carriesEntries(c) && c.reply["Success"] != "" },
		},
		{
			appendEntries, `(^|[^.\w])Term\b`, "the leader's term in the arguments of AppendEntries was not recognised: call that field Term",
			func(c call) bool { return carriesEntries(c) && c.args["Term"] != "" },
		},
		{
			appendEntries, `\.Term\b`, "the term of a log entry was not recognised: call that field Term",
			func(c call) bool { return c.entry["Term"] != "" },
		},
		{
			requestVote, `\bVoteGranted\b`, "the result in the reply to RequestVote was not recognised: give the reply a bool called VoteGranted",
			func(c call) bool { return c.reply["VoteGranted"] != "" },
		},
		{
			requestVote, `\bTerm\b`, "the candidate's term in the arguments of RequestVote was not recognised: call that field Term",
			func(c call) bool { return c.args["Term"] != "" },
		},
	}
}

func carriesEntries(c call) bool { return c.args["Entries"] != "" }

// missing returns the needs that no handler meets.
func (r recognised) missing() []need {
	return slices.DeleteFunc(needs(), func(n need) bool {
		return slices.ContainsFunc(r.calls, func(c call) bool { return c.name == n.call && n.met(c) })
	})
}
