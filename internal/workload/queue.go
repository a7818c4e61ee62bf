package workload

import (
	"strconv"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

func messageQueue() Workload {
	return Workload{
		Name:  "queue",
		Words: "send messages to one queue, and receive and acknowledge them",
		// More are sent than received, so that messages wait in the queue when a fault comes.
		Operations: []Operation{{Kind: load.Enqueue, Weight: 5}, {Kind: load.Dequeue, Weight: 4}},
		Clients: func(load.Options) load.Workload {
			return load.Workload{Generator: queueClient, Final: load.QueueDrain()}
		},
		Promises: []string{check.PromiseAtLeastOnce, check.PromiseExactlyOnce, check.PromiseOrdered},
	}
}

func queueClient(c load.Client) load.Generator {
	weights := load.NewWeights(c.Options.Mix, load.Enqueue, load.Dequeue)
	return load.GeneratorFunc(func(t load.Turn) load.Operation {
		if weights.Draw(c.Rand) == load.Dequeue {
			return load.Operation{Kind: load.Dequeue}
		}
		return load.Operation{Kind: load.Enqueue, Input: strconv.Itoa(t.ID)}
	})
}
