package http2

import "whitewater/internal/network/request"

func (Protocol) Purpose(name string) request.Purpose { return request.PurposeOfHTTP(name) }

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
