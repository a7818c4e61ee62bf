package workload

import (
	"context"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/bank"
	"whitewater/internal/check/kept"
	"whitewater/internal/check/txn"
	"whitewater/pkg/harness/load"
)

func bankTransfers() Workload {
	return Workload{
		Name:       "bank",
		Words:      "move money between accounts, and read all balances",
		Operations: []Operation{{Kind: load.Transfer, Weight: 1}, {Kind: load.Txn, Weight: 1}},
		Clients:    bankClients,
		Checks:     []check.Check{bank.Total(), kept.Commits()},
		Promises:   txn.Models(),
		Adapt:      adaptBank,
	}
}

// adaptBank judges nothing under read committed and read uncommitted, which allow lost updates.
func adaptBank(w Workload, promises []string) Workload {
	if len(promises) > 0 && !slices.ContainsFunc(promises, func(p string) bool { return !strings.HasSuffix(p, "committed") }) {
		total := bank.Total()
		total.Examine = func(_ context.Context, r *check.Result) string {
			r.Unknown("%s allows a wrong total: choose the workload list-append", promises[0])
			return ""
		}
		w.Checks, w.OnlyByName = []check.Check{total}, true
	}
	return w
}

func bankClients(load.Options) load.Workload {
	const maxAmount = 100
	accounts := []string{"b.0", "b.1", "b.2", "b.3", "b.4", "b.5", "b.6", "b.7"}
	final := &transactionReads{}
	final.Observe(readAll(accounts))
	return load.Workload{Final: final, Generator: func(c load.Client) load.Generator {
		weights := load.NewWeights(c.Options.Mix, load.Transfer, load.Txn)
		return load.GeneratorFunc(func(t load.Turn) load.Operation {
			if weights.Draw(c.Rand) == load.Txn || t.ReadsOnly {
				return readAll(accounts)
			}
			order := c.Rand.Perm(len(accounts))
			return load.NewTransfer(accounts[order[0]], accounts[order[1]], 1+c.Rand.Int64N(maxAmount))
		})
	}}
}
