package methodname

import "testing"

func TestCheck(t *testing.T) {
	seen := []string{"A.Get", "A.Put"}
	for wanted, want := range map[string]string{
		"":      "",
		"A.Put": "",
		"Put":   `no message had the method "Put" (seen: "A.Get", "A.Put"): write "A.Put"`,
		"a.get": `no message had the method "a.get" (seen: "A.Get", "A.Put"): write "A.Get"`,
		"B.Put": `no message had the method "B.Put" (seen: "A.Get", "A.Put")`,
	} {
		got := ""
		if miss := Check(wanted, seen); miss != nil {
			got = miss.String()
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", wanted, got, want)
		}
	}
	if miss := Check("Put", nil); miss != nil {
		t.Errorf("without any message, the method is blamed: %v", miss)
	}
}
