// Package differential runs the same compose files under a real Docker engine and under the harness, and compares what their services see.
// It has only tests. They need root, dockerd, docker, docker-compose and busybox.
//
// Each folder in testdata has a compose file and a scenario, whose steps the test also carries out with docker-compose. A service reports a
// fact by the function "saw" of testdata/probe.sh. Both sides must report the same facts, except for those in known_test.go, which
// docs/reference/docker.md prints.
//
// The engine runs in namespaces of its own, which have no way to the host's network. Its image is made of the host's busybox.
package differential
