// Package anomaly names the kind of a response that is already known to be wrong, from the history of its key.
//
// A wrong name is worse than none. An old value, for example, is a stale read only if the newer one is shown to have survived, and a lost
// write only if the store is shown to have gone on without it. No verdict depends on this package.
package anomaly
