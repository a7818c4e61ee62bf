package main

import (
	"errors"
	"fmt"
	"html"
	"time"
)

// runManyTests prints its results as "go test -v" does. One test has a fixed name, and removes its data at its end.
// It comes so late that the kills of a calibration miss it.
func (s suite) runManyTests() (all error) {
	const others = 40
	for i := range others {
		id := fmt.Sprint("order-", s.run*others+i)
		all = errors.Join(all, runTest(fmt.Sprint("TestOrder", i), func() error { return s.order(id) }))
	}
	return errors.Join(all, runTest("TestFirstOrder", func() error {
		return inTurn(func() error { return s.firstOrder("order-1") }, removeOrders)
	}))
}

// runPair has two tests, far enough apart for two faults. An error in the second makes a wrong result of the first look harmless.
func (s suite) runPair() error {
	err := runTest("TestOrder", s.testOrder)
	time.Sleep(quickStart)
	return errors.Join(err, runTest("TestGift", func() error {
		_, err := call("PUT", publishedServer+"/gift")
		return err
	}))
}

// runAfterSleeper has a test that waits for its result, and then one that does not.
func (s suite) runAfterSleeper() error {
	sleeper, first := runAsPHPUnit("testSleeps", func() error {
		_, err := call("PUT", publishedDatabase+"/charges/gift?key=gift")
		time.Sleep(2 * pace)
		return errors.Join(err, expectCharges("gift", "1", 0))
	})
	order, second := runAsPHPUnit("testOrder", s.testOrder)
	return errors.Join(first, second, saveReport("<testsuite>"+sleeper+order+"</testsuite>"))
}

// runAsPHPUnit returns the result of a test in JUnit XML. A failure has no message, and its text begins with the name of the test.
func runAsPHPUnit(name string, test func() error) (string, error) {
	began := time.Now()
	err := test()
	failure := ""
	if err != nil {
		failure = fmt.Sprintf("<failure>ShopTest::%s\n%s</failure>", name, html.EscapeString(err.Error()))
	}
	return fmt.Sprintf(`<testcase name="%s" time="%f">%s</testcase>`, name, time.Since(began).Seconds(), failure), err
}

func runTest(name string, test func() error) error {
	fmt.Println("=== RUN  ", name)
	err := test()
	if err != nil {
		fmt.Printf("    shop_test.go:1: %v\n--- FAIL: %s (0.00s)\n", err, name)
		return err
	}
	fmt.Printf("--- PASS: %s (0.00s)\n", name)
	return nil
}
