package stage

import "strings"

// The situations of [Functions] that are not roles.
const (
	InElection = "in-election" // the others, after the leader was cut off
	OnReturn   = "on-return"   // that leader, after the heal
)

// SurveyPrefix and a situation make up the name of a step that surveys functions.
const SurveyPrefix = "survey-"

// Situation returns what a survey with this name has watched.
func Situation(survey string) string { return strings.TrimPrefix(survey, SurveyPrefix) }

// IsRole reports whether a situation lasts without any fault.
func IsRole(situation string) bool { return situation != InElection && situation != OnReturn }
