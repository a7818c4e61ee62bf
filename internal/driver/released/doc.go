// Package released keeps the method Asker of registry.Spec working for programs that were written against a release.
//
// Each public package that can lead a program to a Spec imports it for this effect. No package in internal imports it.
package released
