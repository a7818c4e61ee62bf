package http2

import (
	"regexp"
	"strings"

	"whitewater/internal/network/request"
)

// gRPC does not say what a method does. These are the verbs that its conventions reserve.
var (
	prepares = regexp.MustCompile(`^grpc\.(?:health|reflection)\.`)
	reads    = regexp.MustCompile(`/(?:Get|BatchGet|List|Describe|Search|Lookup|Range|Watch)(?:[A-Z]|$)`)
	doesMore = regexp.MustCompile(`/\w*(?:And|Or)[A-Z]`) // as GetOrCreate does
	removes  = regexp.MustCompile(`/(?:Delete|BatchDelete|Remove|Purge)(?:[A-Z]|$)`)
)

func (Protocol) Purpose(name string) request.Purpose {
	if strings.Contains(name, " ") {
		return request.PurposeOfHTTP(name)
	}
	if prepares.MatchString(name) {
		return request.Purpose{Prepares: true}
	}
	return request.Purpose{MayWrite: !reads.MatchString(name) || doesMore.MatchString(name), Removes: removes.MatchString(name)}
}

func (Protocol) Meaning(status string) request.Meaning {
	switch status {
	case "grpc 1", "grpc 4", "grpc 12", "grpc 13", "grpc 14":
		return request.Unavailable
	case "grpc 8", "grpc 16":
		return request.Denied
	case "grpc 6":
		return request.Exists
	case "grpc 5":
		return request.Missing
	}
	return request.MeaningOfHTTP(status)
}
