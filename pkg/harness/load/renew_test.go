package load

import "testing"

func TestMixed_LeavesItsKeysAfterARenewal(t *testing.T) {
	g := Mixed(Client{Number: 1, Rand: clientRand(1, 1, "steps"), Options: Options{}.withDefaults()}).(*mixed)
	usedIn := map[string]int{}
	for step := range 300 {
		renewals := step / 100
		g.moveTo(renewals)
		key := g.Next(Turn{ID: step}).Key
		if earlier, used := usedIn[key]; used && earlier != renewals {
			t.Fatalf("%s is used again in step %d", key, step)
		}
		usedIn[key] = renewals
	}
}
