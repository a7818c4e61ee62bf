package survey

import (
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
)

// preferData moves the reads that name no table or key to the end. A pool hides the failure of its ping, so a fault there tests little.
func (l *lister) preferData(reads []route) []route {
	var ofData, others []route
	for _, one := range reads {
		if l.Survey.routes[one].namesNoData {
			others = append(others, one)
		} else {
			ofData = append(ofData, one)
		}
	}
	return append(ofData, others...)
}

// addReadErrors makes each read of a link fail once, because each has its own error handling.
// An error is preferred, since many client libraries hide a broken connection by a retry.
func (l *lister) addReadErrors(reads []route) {
	type way struct {
		then  request.Action
		fault string
	}
	ways := []way{{request.Refuse, "error"}, {request.Close, "closed"}, {request.Lose, "reset"}}
	for _, one := range reads {
		at := slices.IndexFunc(ways, func(w way) bool { return l.allowed[one.aim(w.then)] })
		if at < 0 {
			continue
		}
		isInEachPass := l.Passes > 0 && l.Survey.routes[one].served >= l.Passes // any other may only refresh a cache
		l.add(listed.Fault{Kind: listed.OnLink, Title: ways[at].fault, Aim: one.aim(ways[at].then), IsOptional: !isInEachPass})
	}
}
