package mysql

import (
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/statement"
)

func (Protocol) Purpose(name string) request.Purpose { return statement.Purpose(name) }

func (Protocol) Meaning(status string) request.Meaning {
	switch status {
	case "1040", "1047", "1053", "1290", "1836", "1927":
		return request.Unavailable
	case "1045":
		return request.Denied
	case "1007", "1050", "1062":
		return request.Exists
	case "1146", request.Empty:
		return request.Missing
	}
	return request.Answered
}
