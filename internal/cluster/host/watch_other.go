//go:build !linux

package host

import "errors"

type Watch struct{}

func WatchReads(string) (*Watch, error) { return nil, errors.ErrUnsupported }
func WatchOpens(string) (*Watch, error) { return nil, errors.ErrUnsupported }
func (*Watch) Used() bool               { return false }
func (*Watch) Close() error             { return nil }
