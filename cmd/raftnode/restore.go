package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"path/filepath"

	"github.com/spf13/pflag"

	"whitewater/internal/base/plural"
	"whitewater/pkg/kv"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// newClusterID returns a random id for a new cluster.
func newClusterID() string { return fmt.Sprintf("%016x", rand.Uint64()) }

// openBackup opens a backup, verifies all its bytes, and reads the state in it.
func openBackup(file string) (*storage.BackupFile, *kv.Machine, error) {
	backup, err := storage.OpenBackup(file)
	if err != nil {
		return nil, nil, err
	}
	machine := kv.NewMachine()
	if err := machine.Restore(context.Background(), backup.Meta().Position, backup.Data()); err != nil {
		return nil, nil, errors.Join(fmt.Errorf("%s: %w", file, err), backup.Close())
	}
	return backup, machine, nil
}

// verifyBackup checks a backup and describes it.
func verifyBackup(file string, stdout io.Writer) (bool, error) {
	backup, _, err := openBackup(file)
	if err != nil {
		return false, err
	}
	defer backup.Close()
	fmt.Fprintln(stdout, describeBackup(backup))
	fmt.Fprintln(stdout, "sound")
	return true, nil
}

func describeBackup(backup *storage.BackupFile) string {
	meta := backup.Meta()
	text := fmt.Sprintf("backup up to entry %d of term %d, %s of data", meta.Index, meta.Term, plural.Count(meta.Size, "byte"))
	if c, err := protocol.ParseConfiguration([]byte(meta.Configuration)); err == nil {
		text += ", members " + c.String()
	}
	return text
}

// restoreCommand creates a data directory from a backup, for the first node of a new cluster.
func restoreCommand(flags *pflag.FlagSet) action {
	dir := flags.String("data-dir", "", "`DIRECTORY` to fill; it must be empty or new (default ./ID.raft)")
	id := flags.String("id", "n1", "`NAME` of the node that will use it")
	cluster := flags.String("cluster-id", "", "`NAME` of the new cluster (default a random one)")
	return func(args []string, stdout, stderr io.Writer) int {
		if !kv.ValidMember(*id) {
			fmt.Fprintf(stderr, "raftnode: restore: --id %q must be 1 to 32 letters, digits, dots, dashes or underscores\n", *id)
			return exitSettings
		}
		if err := validateClusterID(*cluster); err != nil {
			fmt.Fprintln(stderr, "raftnode: restore:", err)
			return exitSettings
		}
		options := storage.Options{
			Dir: cmp.Or(*dir, "./"+*id+".raft"), NodeID: protocol.NodeID(*id), ClusterID: cmp.Or(*cluster, newClusterID()),
		}
		return verdict(stderr)(true, restore(args[0], options, stdout))
	}
}

// restore fills the data directory. It changes nothing until all checks have passed.
func restore(file string, options storage.Options, stdout io.Writer) error {
	dir := filepath.Clean(options.Dir)
	if err := checkEmpty(dir); err != nil {
		return err
	}
	backup, machine, err := openBackup(file)
	if err != nil {
		return err
	}
	defer backup.Close()
	if err := checkNewCluster(options.ClusterID, backup); err != nil {
		return err
	}
	first, err := firstState(machine, backup.Meta().Term)
	if err != nil {
		return err
	}
	err = fillDirectory(dir, func(staging string) error {
		options.Dir = staging
		return storage.Create(options, first)
	})
	if err != nil {
		return fmt.Errorf("restore %s: %w", file, err)
	}
	fmt.Fprintf(stdout, "%s\nrestored to %s: %s is the only member of the new cluster %s\n", describeBackup(backup), dir, options.NodeID, options.ClusterID)
	printJoin(stdout, options.NodeID, dir, options.ClusterID)
	return nil
}

// printJoin prints how to start the only member of a new cluster, and how to add more nodes.
func printJoin(w io.Writer, id protocol.NodeID, dir, cluster string) {
	fmt.Fprintf(w, "start it with --id %[1]s --data-dir %[2]s --peers %[1]s=HOST:PORT\n", id, dir)
	fmt.Fprintf(w, "start others with --join --cluster-id %s and empty directories, and add them with raftnode members --add\n", cluster)
}

// checkNewCluster rejects the id of the cluster that a backup comes from. Not every backup names its cluster, so it also rejects the id
// that the backup's members get by default.
func checkNewCluster(cluster string, backup *storage.BackupFile) error {
	const remedy = "and its nodes would mix their data with the new one's: choose another id, or leave the flag out"
	if backup.ComesFrom(cluster) {
		return fmt.Errorf("--cluster-id %s %w, because the old cluster has this id, %s", cluster, errUnusable, remedy)
	}
	if c, err := protocol.ParseConfiguration([]byte(backup.Meta().Configuration)); err == nil && cluster == defaultClusterID(c.IDs()) {
		return fmt.Errorf("--cluster-id %s %w, because a cluster of %v has this id by default, %s", cluster, errUnusable, c, remedy)
	}
	return nil
}
