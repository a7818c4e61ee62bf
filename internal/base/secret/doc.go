// Package secret keeps passwords and tokens out of what a run leaves behind.
//
// [Of] decides which parts of a variable are secret. A [Hider] replaces each with as many X, in messages and in files. So positions in logs
// stay right, and JSON, URLs and regular expressions stay valid.
package secret
