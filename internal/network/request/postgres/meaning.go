package postgres

import (
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/statement"
)

func (Protocol) Purpose(name string) request.Purpose { return statement.Purpose(name) }

func (Protocol) Meaning(status string) request.Meaning {
	switch status {
	case "25006", "25P02":
		return request.Unavailable
	case "23505", "42P04", "42P07":
		return request.Exists
	case "42P01", request.Empty:
		return request.Missing
	}
	switch class := status[:min(len(status), 2)]; class {
	case "08", "53", "57", "58", "XX":
		return request.Unavailable
	case "28":
		return request.Denied
	}
	return request.Answered
}
