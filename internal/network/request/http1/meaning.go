package http1

import "whitewater/internal/network/request"

func (Protocol) Purpose(name string) request.Purpose { return request.PurposeOfHTTP(name) }

func (Protocol) Meaning(status string) request.Meaning { return request.MeaningOfHTTP(status) }
