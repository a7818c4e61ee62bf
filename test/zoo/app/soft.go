package main

import (
	"errors"
	"fmt"
)

// testOrderSoftly reports as testify's assert does, and goes on after each failure. A refused order leaves it without a receipt.
// If the order was not charged either, one more assertion fails.
func (s suite) testOrderSoftly() error {
	id := fmt.Sprint("order-", s.run)
	var failures []error
	fail := func(line int, text string) {
		failures = append(failures, fmt.Errorf("\n    shop_test.go:%d: \n        \tError:      \t%s", line, text))
	}
	_, err := call("PUT", publishedServer+"/orders/"+id)
	if err != nil {
		fail(2, "Received unexpected error:\n        \t            \t"+err.Error())
		fail(3, "Should NOT be empty, but was a receipt")
	}
	if expectCharges(id, "1", 0) != nil {
		fail(4, "Should be true")
	}
	return errors.Join(failures...)
}
