package suite

import (
	"strings"
	"testing"
)

func TestFailuresIn(t *testing.T) {
	for runner, c := range map[string]struct{ output, want string }{
		"pytest": {`
=================================== FAILURES ===================================
______________________________ TestShop.test_pay _______________________________
    def test_pay(self):
>       assert paid() == 1
E       assert 2 == 1
E        +  where 2 = paid()
_ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _
________________________________ test_ship[a b] ________________________________
E   TimeoutError: timed out
=========================== short test summary info ============================
FAILED e2e/a.py::TestShop::test_pay - asse...
FAILED e2e/a.py::test_ship[a b]`, "e2e/a.py::TestShop::test_pay failed: assert 2 == 1|e2e/a.py::test_ship[a b] failed: TimeoutError: timed out"},
		"pytest without tracebacks": {"\x1b[31mFAILED\x1b[0m a.py::test_pay - assert 1 == 2", "a.py::test_pay failed: assert 1 == 2"},
		"unittest": {`
FAIL: test_pay (a.Shop.test_pay)
----------------------------------------------------------------------
Traceback (most recent call last):
    self.assertEqual(paid(), 10)
AssertionError: 20 != 10
FAILED (failures=1)`, "test_pay failed: AssertionError: 20 != 10"},
		"go test":    {"--- FAIL: TestPay (0.01s)\n    pay_test.go:12: paid 2 times\nFAIL", "TestPay failed: paid 2 times"},
		"go test -v": {"=== RUN   TestPay\n    pay_test.go:12: paid 2 times\n--- FAIL: TestPay (0.01s)", "TestPay failed: paid 2 times"},
		"testify": {
			"--- FAIL: TestPay (0.01s)\n    pay_test.go:12: \n        \tError Trace:\tpay_test.go:12\n        \tError:      \tNot equal: \n        \t  expected: 1\n        \t  actual  : 2",
			"TestPay failed: Error: Not equal: expected: 1 actual : 2",
		},
		"Jest": {
			"  ● shop › pays\n\n    expect(received).toBe(expected)\n\n    Expected: 1\n    Received: 2",
			"shop › pays failed: expect(received).toBe(expected) Expected: 1 Received: 2",
		},
		"node --test": {
			"✖ pays (3.1ms)\n✖ failing tests:\n✖ pays (3.1ms)\n  AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:\n  \n  2 !== 1",
			"pays failed: AssertionError [ERR_ASSERTION]: Expected values to be strictly equal: 2 !== 1",
		},
		"Maven": {
			"[ERROR] a.Shop.pays -- Time elapsed: 0.1 s <<< FAILURE!\norg.opentest4j.AssertionFailedError: expected: <1> but was: <2>",
			"a.Shop.pays failed: org.opentest4j.AssertionFailedError: expected: <1> but was: <2>",
		},
		"Gradle": {"Shop > pays() FAILED\n    java.lang.AssertionError at Shop.java:9", "Shop > pays() failed: java.lang.AssertionError at Shop.java:9"},
		"cargo": {
			"test shop::pays ... FAILED\n---- shop::pays stdout ----\nthread 'x' panicked at a.rs:3:5:\nassertion `left == right` failed\n  left: 2\n right: 1",
			"shop::pays failed: assertion `left == right` failed left: 2 right: 1",
		},
		"TAP":     {"not ok 2 - pays\nnot ok 3 - ships # TODO", "pays failed"},
		"unknown": {"ERROR cannot connect", ""},
	} {
		var got []string
		for _, f := range FailuresIn(strings.Split(c.output, "\n")) {
			got = append(got, f.String())
		}
		if strings.Join(got, "|") != c.want {
			t.Errorf("%s: %q", runner, got)
		}
	}
}
