// Package slurm runs the shards of a hunt or a checklist as one job array of Slurm, and follows it. It calls sbatch, squeue and scancel, and
// needs no accounting database. All machines must see the hunt's folder, the harness and the working directory at the same paths.
//
//	DIR/shard-I/             the folder of shard I
//	DIR/logs/JOB-shard-I.log what its task printed
//
// The tests against a real Slurm are in deploy/hunt.
package slurm
