package workload

import (
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

func bankTransfers() Workload {
	return Workload{
		Name:       "bank",
		Words:      "move money between accounts, and read all balances",
		Operations: []Operation{{Kind: load.Transfer, Weight: 1}, {Kind: load.Txn, Weight: 1}},
		Clients:    bankClients,
		Promises:   check.IsolationPromises(),
		Adapt:      adaptBank,
	}
}

// adaptBank keeps a hunt from choosing the workload if a wrong total is allowed.
func adaptBank(w Workload, promises []string) Workload {
	if AllowLostUpdates(promises) {
		w.OnlyByName = true
	}
	return w
}

// AllowLostUpdates reports whether there are promises about transactions, and all are forms of read committed or read uncommitted.
func AllowLostUpdates(promises []string) bool {
	isStronger := func(promise string) bool { return !strings.HasSuffix(promise, "committed") }
	return len(promises) > 0 && !slices.ContainsFunc(promises, isStronger)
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
