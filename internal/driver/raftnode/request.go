package raftnode

import (
	"net/http"
	"net/url"
	"strconv"

	"whitewater/internal/network/web"
	"whitewater/pkg/harness/load"
)

// raftRequest returns the HTTP request that executes an operation.
func raftRequest(op load.Operation) web.Request {
	r := web.Request{Path: "/v1/kv/" + url.PathEscape(op.Key), Body: op.Input, Header: map[string]string{}}
	switch op.Kind {
	case load.Get:
		r.Method = http.MethodGet
	case load.Append:
		r.Method = http.MethodPost
		r.Path += "?op=append"
	case load.Delete:
		r.Method = http.MethodDelete
	case load.Put:
		r.Method = http.MethodPut
	case load.CAS:
		r.Method = http.MethodPut
		if op.Expect == 0 {
			r.Header["If-None-Match"] = "*"
		} else {
			r.Header["If-Match"] = strconv.Quote(strconv.FormatUint(op.Expect, 10))
		}
	}
	if op.Session != "" {
		r.Header["Session-Id"] = op.Session
		r.Header["Session-Seq"] = strconv.FormatUint(op.Seq, 10)
	}
	return r
}
