// Package ids gives a user namespace many users and groups, which images need: their files have owners, and their entrypoints change them.
//
// Root keeps all ids. An ordinary user becomes root in the namespace, and the ids from 1 on are that user's range in /etc/subuid and
// /etc/subgid, which only newuidmap and newgidmap may map. Without a range, the namespace has one id.
//
// Outside such a namespace, a user cannot delete the folders of the other ids. [GiveBack] and [Leave] make them the user's own.
package ids
