package typo

import "testing"

func TestGuess(t *testing.T) {
	for typed, want := range map[string]string{
		"leader-kil":  "did you mean leader-kill?",
		"Laeder-kill": "did you mean leader-kill?",
		"n3":          "did you mean n1 or n2?",
		"follower":    "",
	} {
		if got := Guess(typed, []string{"n1", "leader-kill", "leader-pause", "n2"}); got != want {
			t.Errorf("%s: %q, want %q", typed, got, want)
		}
	}
}
