// Package typo finds the name that a user probably meant.
package typo
