// Package reference tests that the pages in docs/reference agree with the code. This command rewrites all of them, and the JSON schemas:
//
//	go generate ./test/reference
package reference

//go:generate go test -vet=off . ../../internal/system/compose ../../cmd/harness ../../internal/driver/registry ../../schemas -run ^TestReference -update
