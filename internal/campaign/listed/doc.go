// Package listed has what a checklist stores of each fault: the [Fault] that is to be tried, and the [Result] that came of it.
package listed
