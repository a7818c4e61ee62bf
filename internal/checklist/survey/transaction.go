package survey

import (
	"cmp"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
)

// mostTransactions bounds those that a survey tells apart for one name of a commit.
const mostTransactions = 16

// transaction stands for all that begin with the same write, and whose commits have the same name.
type transaction struct {
	writes []route // that each of them has made
	times  int
}

func (s *Survey) noteTransaction(commit route, writes []route) {
	for _, one := range writes {
		s.routes[one].inside++
	}
	u := s.routes[commit]
	for _, t := range u.transactions {
		if t.writes[0] == writes[0] {
			t.writes = slices.DeleteFunc(t.writes, func(one route) bool { return !slices.Contains(writes, one) })
			t.times++
			return
		}
	}
	if len(u.transactions) < mostTransactions {
		u.transactions = append(u.transactions, &transaction{writes: writes, times: 1})
	}
}

// addInside closes the connection within each transaction of a commit, because callers handle the error of a commit apart. The fault is
// named after its write if the commit does not say which transaction it hits.
func (l *lister) addInside(commit route) {
	isRare := func(t *transaction) bool { return !l.recurs(t.writes[0], t.times) }
	all := slices.DeleteFunc(slices.Clone(l.Survey.routes[commit].transactions), isRare)
	slices.SortFunc(all, func(a, b *transaction) int { return cmp.Compare(a.writes[0].name, b.writes[0].name) })
	for _, t := range all {
		write, isOwn := l.writeInside(t)
		i := listed.Fault{Kind: listed.NotDone, Title: "closed", Aim: write.aim(request.Close)}
		if isOwn && len(all) == 1 {
			i.Subject = commit.name
			i.Title = "closed inside"
		}
		l.add(i)
	}
}

// writeInside returns the last write that only this transaction makes, so that a fault at it can hit no other. Failing that, it returns the first.
func (l *lister) writeInside(t *transaction) (write route, isOwn bool) {
	for _, one := range slices.Backward(t.writes) {
		u := l.Survey.routes[one]
		if u.inside == t.times && u.effects+u.found == 0 && l.allowed[one.aim(request.Close)] {
			return one, true
		}
	}
	return t.writes[0], false
}

// addDeadlocks aborts each write of a transaction, because each has its own error handling. With a suite, the sites of one fault do that.
// Without one, a fault cannot choose its transaction. So it hits as many requests as there are transactions with that write.
func (l *lister) addDeadlocks(routes []route) {
	if l.Survey.HasSites() {
		return
	}
	within := map[route]int{}
	for _, commit := range routes {
		for _, t := range l.Survey.routes[commit].transactions {
			for n, write := range t.writes {
				if l.recurs(write, t.times) && !slices.Contains(t.writes[:n], write) {
					within[write]++
				}
			}
		}
	}
	for _, one := range routes {
		if within[one] > 0 {
			l.add(listed.Fault{Kind: listed.NotDone, Title: "deadlock", Aim: one.aim(request.Abort), Tries: within[one], IsOptional: true})
		}
	}
}
