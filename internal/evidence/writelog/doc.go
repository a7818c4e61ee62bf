// Package writelog follows what becomes of the writes of test commands. It knows them only from the requests between the machines.
//
// A [Tracker] sees the values of the requests, which may hold logins. It keeps them in memory, and returns a [Record] that has none of
// them. Package check/writes judges that record.
package writelog
