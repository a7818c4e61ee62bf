// Package observe records the metrics and events of nodes.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/evidence/observe].
package observe
