package kubeenv

import (
	"regexp"
	"slices"
)

// serviceVariable matches NAME=VALUE. Only the value tells a service's X_PORT from a user's.
var serviceVariable = regexp.MustCompile(`^[A-Z0-9_]+_(` +
	`SERVICE_HOST=|` +
	`SERVICE_PORT(_[A-Z0-9_]+)?=|` +
	`PORT=(tcp|udp|sctp)://|` +
	`PORT_[0-9]+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?=)`)

// WithoutServices returns a copy of environ without the variables that describe a service.
func WithoutServices(environ []string) []string {
	return slices.DeleteFunc(slices.Clone(environ), serviceVariable.MatchString)
}
