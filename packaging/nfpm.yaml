# The Debian package. packaging/dist sets the variables.
name: whitewater
arch: ${ARCH}
version: ${VERSION}
version_schema: none
section: devel
priority: optional
maintainer: Whitewater maintainers
description: |
  tests distributed systems with real processes, sockets and disks
  harness runs a replicated system under faults and checks what it did.
  chaosproxy is a TCP fault proxy with Toxiproxy's API. raftnode is a
  key-value store on Raft, and raftnode-mutants is the same with planted bugs.
  The package starts no service.
suggests: [bash-completion, faketime, prometheus]
contents:
  - {src: "${TREE}", dst: /usr, type: tree, expand: true}
