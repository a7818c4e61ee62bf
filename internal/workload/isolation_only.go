package workload

import (
	"cmp"
	"strconv"
	"sync/atomic"

	"whitewater/pkg/harness/load"
)

func txnListAppend() Workload {
	return isolationOnly("txn-list-append", listAppend(), load.ListPrefix, load.MicroAppend)
}

func txnRWRegister() Workload {
	return isolationOnly("txn-rw-register", rwRegister(), "r.", load.MicroWrite)
}

// isolationOnly returns a workload of transactions as Maelstrom has it. It makes no final reads, because under a weak model a node may
// never show the writes of another.
func isolationOnly(name string, w Workload, prefix string, write load.MicroKind) Workload {
	w.Name, w.OnlyByName = name, true
	w.Clients = func(o load.Options) load.Workload {
		keys, values := newHotKeys(o), new(atomic.Int64)
		return load.Workload{Generator: func(c load.Client) load.Generator {
			return load.GeneratorFunc(func(t load.Turn) load.Operation {
				op := load.Operation{Kind: load.Txn, Micro: make([]load.Micro, 1+c.Rand.IntN(cmp.Or(o.MaxTxnLength, maxMicro)))}
				for i := range op.Micro {
					writes := c.Rand.IntN(2) == 0 && !t.ReadsOnly
					op.Micro[i] = load.Micro{Kind: load.MicroRead, Key: prefix + strconv.Itoa(keys.draw(c.Rand, writes))}
					if writes {
						op.Micro[i].Kind, op.Micro[i].Value = write, new(values.Add(1))
					}
				}
				return op
			})
		}}
	}
	return w
}
