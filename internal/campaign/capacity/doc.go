// Package capacity says how many runs fit into what this process may use: the machine, its affinity, its cgroups and its job of Slurm.
package capacity
