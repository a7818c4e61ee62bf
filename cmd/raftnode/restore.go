package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"whitewater/pkg/kv"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// newClusterID returns a random id for a new cluster.
func newClusterID() string { return fmt.Sprintf("%016x", rand.Uint64()) }

// openBackup opens a backup, verifies all its bytes, and checks that this version can read the state in it.
func openBackup(file string) (*storage.BackupFile, error) {
	backup, err := storage.OpenBackup(file)
	if err != nil {
		return nil, err
	}
	if err := kv.CheckBackup(backup); err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", file, err), backup.Close())
	}
	return backup, nil
}

// verifyBackup checks a backup and describes it.
func verifyBackup(file string, stdout io.Writer) (bool, error) {
	backup, err := openBackup(file)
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
	text := fmt.Sprintf("backup up to entry %d of term %d, %d bytes of data", meta.Index, meta.Term, meta.Size)
	if c, err := protocol.ParseConfiguration([]byte(meta.Configuration)); err == nil {
		text += ", members " + c.String()
	}
	return text
}

// restoreCommand creates a data directory from a backup, for the first node of a new cluster.
func restoreCommand(flags *pflag.FlagSet) action {
	dir := flags.String("data-dir", "", "`DIRECTORY` to create (default ./ID.raft)")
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

// restore creates the directory under another name first, so that an interrupted restore cannot be mistaken for an empty node.
func restore(file string, options storage.Options, stdout io.Writer) error {
	dir := filepath.Clean(options.Dir)
	if _, err := os.Lstat(dir); err == nil {
		return fmt.Errorf("--data-dir %s %w, because it exists: name a new directory, and restore will create it", dir, errUnusable)
	}
	backup, err := openBackup(file)
	if err != nil {
		return err
	}
	defer backup.Close()
	options.Dir = dir + ".restoring"
	if err := os.RemoveAll(options.Dir); err != nil { // an interrupted restore may have left it
		return err
	}
	if err := storage.Restore(options, backup); err != nil {
		return errors.Join(fmt.Errorf("restore %s: %w", file, err), os.RemoveAll(options.Dir))
	}
	if err := os.Rename(options.Dir, dir); err != nil {
		return errors.Join(fmt.Errorf("--data-dir: %w: choose a directory that does not exist yet", err), os.RemoveAll(options.Dir))
	}
	if err := syncDirectory(filepath.Dir(dir)); err != nil {
		return err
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

// syncDirectory makes the names in a directory durable.
func syncDirectory(name string) error {
	dir, err := os.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}
