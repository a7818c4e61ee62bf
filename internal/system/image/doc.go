// Package image brings container images into a cache, unpacked. Package container runs nodes in them.
//
// [Cache.Pin] finds the image that a system file names: in an archive (archive.go), by building it or in a local Docker or Podman
// (engine.go), under a name that the cache remembers, or in a registry. go-containerregistry reads all of these.
//
// The [Cache] has one folder for each image, named by the digest of its configuration, which covers the digests of its layers. A folder gets
// its name only when it is complete, and never changes afterwards. Locks on files order the processes that share a cache.
//
// Each layer is first copied to a file, and checked against its digest and the limits (layer.go). A child process then applies it
// (unpack_linux.go). That child is root in a user namespace, so that files get their owners, and its root is the image's folder, so that the
// kernel keeps every name and link inside.
package image
