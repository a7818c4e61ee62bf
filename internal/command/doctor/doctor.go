package doctor

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/ids"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
)

const (
	enoughBytes = 4 << 30 // some stores reserve hundreds of MiB for each node, and scenarios run in parallel
	enoughFiles = 4096
)

// Finding is one thing that the harness may need.
type Finding struct {
	What   string
	OK     bool
	Detail string // what it is good for, or what is wrong
	Remedy string // may have several lines
}

// Machine examines the kernel and the limits. "out" is the folder for results, which need not exist.
func Machine(out string) []Finding {
	return append(namespaces(machine.Probe, machine.Remedy), seccomp(), ownClocks(cluster.OwnClocksError()),
		otherUsers(local.ProbeOrdinaryUser()), rangeOfIDs(ids.Missing()), builder(image.Builder()), freeDisk(out), openFiles())
}

// namespaces examines each feature of machines. A remedy is given once, and only for the first causes of a failure.
func namespaces(probe func(machine.Feature) error, remedy func(machine.Feature) string) (all []Finding) {
	missing, given := map[machine.Feature]bool{}, map[string]bool{}
	for _, c := range []struct {
		feature, needs machine.Feature
		use            string
	}{
		{machine.UserNamespaces, "", "machines need no root"},
		{machine.NetworkNamespaces, machine.UserNamespaces, "a node has its own address"},
		{machine.ProcessNamespaces, machine.UserNamespaces, "no process outlives its run"},
		{machine.PacketSockets, machine.NetworkNamespaces, "network faults act on packets"},
		{machine.Veth, machine.PacketSockets, "they connect the nodes"},
		{machine.Machines, "", "systems with `machines: true` get them"},
	} {
		f := Finding{What: string(c.feature), OK: true, Detail: c.use}
		if missing[c.needs] {
			f.OK, f.Detail = false, "they need "+string(c.needs)
		} else if c.feature == machine.Machines && len(missing) > 0 {
			f.OK, f.Detail = false, "systems with `machines: true` use the proxy, which cuts only TCP"
		} else if err := probe(c.feature); err != nil {
			f.OK, f.Detail = false, err.Error()
			if text := remedy(c.feature); !given[text] {
				f.Remedy, given[text] = text, true
			}
		}
		if !f.OK {
			missing[c.feature] = true
		}
		all = append(all, f)
	}
	return all
}

func seccomp() Finding {
	const what = "seccomp listener"
	if err := ProbeDisk(); err != nil {
		return Finding{What: what, Detail: err.Error(), Remedy: "use Linux 5.19 or newer; start a container with --security-opt seccomp=unconfined"}
	}
	return Finding{What: what, OK: true, Detail: "power losses, disk faults and `redirect` work"}
}

// ownClocks takes the reason why nodes cannot have them, or nil.
func ownClocks(missing error) Finding {
	if missing != nil {
		return Finding{What: "own clocks", Detail: missing.Error(), Remedy: "for jumps in programs that use the C library: apt-get install faketime"}
	}
	return Finding{What: "own clocks", OK: true, Detail: "the clock of any program can jump and drift"}
}

// otherUsers takes the reason why the harness cannot look into a node with another user, or nil.
func otherUsers(missing error) Finding {
	const what = "change of user"
	if missing != nil {
		return Finding{
			What: what, Detail: "disk and clock faults cannot reach nodes with `ordinary_user`: " + missing.Error(),
			Remedy: "start a container with --cap-add SYS_PTRACE, or run the harness as another user than root",
		}
	}
	return Finding{What: what, OK: true, Detail: "disk and clock faults reach nodes with `ordinary_user`"}
}

// rangeOfIDs takes the reason why there is none, or nil.
func rangeOfIDs(missing error) Finding {
	if missing != nil {
		return Finding{What: "range of ids", Detail: "nodes in images cannot change their user: " + missing.Error(), Remedy: ids.Remedy}
	}
	return Finding{What: "range of ids", OK: true, Detail: "nodes in images can change owners and their user"}
}

func builder(name string) Finding {
	if name == "" {
		return Finding{What: "builder of images", Detail: "`build` needs buildah, Podman or Docker", Remedy: "apt-get install buildah"}
	}
	return Finding{What: "builder of images", OK: true, Detail: "`build` calls " + name}
}

// ProbeDisk returns why programs cannot run on a disk that can fail; nil if they can.
func ProbeDisk() (err error) {
	dir, err := os.MkdirTemp("", "whitewater-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	nodeDisk, err := disk.New(dir)
	if err != nil {
		return err
	}
	cmd := exec.Command("/bin/sh", "-c", ":")
	if err = nodeDisk.Start(cmd); err == nil {
		err = cmd.Wait()
	}
	return errors.Join(err, nodeDisk.Forget())
}

func freeDisk(out string) Finding {
	f := Finding{What: "free disk", Remedy: "delete old runs, or choose another disk with --out"}
	var space unix.Statfs_t
	dir, err := filepath.Abs(out)
	for err == nil {
		if err = unix.Statfs(dir, &space); !errors.Is(err, fs.ErrNotExist) {
			break
		}
		dir, err = filepath.Dir(dir), nil
	}
	if err != nil {
		f.Detail = fmt.Sprintf("%s: %v", out, err)
		return f
	}
	free := space.Bavail * uint64(space.Bsize)
	f.OK, f.Detail = free >= enoughBytes, fmt.Sprintf("%.1f GiB in %s; %d are advised", float64(free)/(1<<30), dir, enoughBytes>>30)
	return f
}

// openFiles reads the hard limit: the harness and most servers raise their own limit to it.
func openFiles() Finding {
	f := Finding{What: "open files", Remedy: "raise nofile in /etc/security/limits.conf; start a container with --ulimit nofile=65536"}
	var limit unix.Rlimit
	if err := unix.Getrlimit(unix.RLIMIT_NOFILE, &limit); err != nil {
		f.Detail = err.Error()
		return f
	}
	f.OK, f.Detail = limit.Max >= enoughFiles, fmt.Sprintf("at most %d; %d are advised", limit.Max, enoughFiles)
	return f
}

// System looks for the programs of a system, first in the folder "bin".
func System(s *system.System, bin string) Finding {
	switch err := cluster.Installed(s, bin); {
	case err != nil && s.Install == "": // no package has it, so it comes with the harness
		return Finding{What: "system " + s.Name, Detail: "it is neither beside the harness nor in PATH: run make build, or make install"}
	case err != nil:
		return Finding{What: "system " + s.Name, Detail: err.Error()} // the error names the package
	}
	return Finding{What: "system " + s.Name, OK: true, Detail: "installed"}
}

// Write prints a line for each finding, and the remedies of those that are not OK.
func Write(w io.Writer, findings []Finding) error {
	var text strings.Builder
	for _, f := range findings {
		fmt.Fprintf(&text, "%-4s %-22s %s\n", map[bool]string{true: "yes", false: "no"}[f.OK], f.What, f.Detail)
		if !f.OK && f.Remedy != "" {
			fmt.Fprintf(&text, "     remedy: %s\n", f.Remedy)
		}
	}
	_, err := io.WriteString(w, text.String())
	return err
}
