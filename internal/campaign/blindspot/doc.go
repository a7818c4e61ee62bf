// Package blindspot finds what a checklist does not cover, and words each gap with its remedy. Blind spots change no verdict.
package blindspot
