// Package assertion reads the assertions that programs report through Antithesis's open SDKs: records of JSON in a file that the
// environment names.
//
// [Prepare] gives each start of a program a folder of its own, because older SDKs empty their file when they start. [Files] finds the files
// of a run, and [Scan] reads one. It finds a record wherever it begins, and keeps only the beginning of a long field. So a torn record, a
// hole or huge details lose no other record, and need no more memory.
//
// The processes of one start share a file, and can still empty it. [Follow] saves what they overwrite, and dates the records.
//
// It knows nothing about faults or verdicts.
package assertion
