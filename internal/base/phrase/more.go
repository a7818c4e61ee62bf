package phrase

import "fmt"

// AndMore adds to some names how many were left out, as in "test_pay and 2 more".
func AndMore(named string, others int) string {
	if others <= 0 {
		return named
	}
	return fmt.Sprintf("%s and %d more", named, others)
}
