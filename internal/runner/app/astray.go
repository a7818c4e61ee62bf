package app

import (
	"os"
	"slices"
	"strconv"
	"strings"
)

// failedCalls counts the calls from the machine of the clients that have found no listener or no route; 0 if they have no machine.
func (c *Commands) failedCalls() int {
	entrance := c.on.Stage.Cluster.Network().Entrance()
	if entrance.Enter == nil {
		return 0
	}
	var text []byte
	_ = entrance.Run(func() (err error) { // without the counters, the load is only taken for invisible
		text, err = os.ReadFile("/proc/thread-self/net/snmp")
		return err
	})
	return countFailedCalls(string(text))
}

// countFailedCalls reads the counters of the kernel.
func countFailedCalls(text string) (count int) {
	lines := strings.Split(text, "\n")
	for i := 0; i+1 < len(lines); i += 2 { // a line of names, and one of values
		values := strings.Fields(lines[i+1])
		for j, name := range strings.Fields(lines[i]) {
			if j < len(values) && slices.Contains([]string{"AttemptFails", "OutNoRoutes", "NoPorts"}, name) {
				n, _ := strconv.Atoi(values[j]) // the kernel writes numbers
				count += n
			}
		}
	}
	return count
}
