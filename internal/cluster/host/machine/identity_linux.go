package machine

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// assumeIdentity gives the machine the ids by which programs tell machines and boots apart. All but the id of the boot follow from the name.
// A file that the host lacks stays missing. Without /etc/hostid, gethostid uses the machine's IP address.
func assumeIdentity(name string) error {
	if err := unix.Sethostname([]byte(name)); err != nil {
		return fmt.Errorf("set the host name: %w", err)
	}
	ids, boot := sha256.Sum256([]byte("machine "+name)), make([]byte, 16)
	rand.Read(boot)
	id, hardware := fmt.Sprintf("%x\n", ids[:16]), uuid(ids[16:])
	covered := map[string]bool{}
	for path, text := range map[string]string{
		"/etc/hostname": name + "\n", "/etc/machine-id": id, "/var/lib/dbus/machine-id": id, "/etc/hostid": string(ids[:4]),
		"/sys/class/dmi/id/product_uuid": hardware, "/sys/class/dmi/id/product_serial": hardware, "/sys/class/dmi/id/board_serial": hardware,
		"/proc/sys/kernel/random/boot_id": uuid(boot),
	} {
		file, _ := filepath.EvalSymlinks(path) // "" if it is missing
		if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || covered[file] {
			continue
		}
		covered[file] = true
		// A file that the host has deleted while it was mounted, as containers do, cannot be covered.
		if err := cover(file, []byte(text)); err != nil && !errors.Is(err, unix.ENOENT) {
			return err
		}
	}
	return showOwnDevices()
}

// uuid returns a line with a UUID of version 4 that is made of 16 bytes.
func uuid(b []byte) string {
	return fmt.Sprintf("%x-%x-%02x%02x-%02x%02x-%x\n", b[:4], b[4:6], b[6]&0x0f|0x40, b[7], b[8]&0x3f|0x80, b[9], b[10:16])
}

// showOwnDevices makes /sys list the machine's network devices instead of the host's. The rest of /sys stays, because runtimes read their
// limits from the cgroups that are mounted there.
func showOwnDevices() (err error) {
	const list, devices = "/class/net", "/devices/virtual/net"
	if !exists("/sys"+list) || !exists("/sys"+devices) {
		return nil
	}
	own, err := os.MkdirTemp("", "whitewater-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.Remove(own)) }()
	if unix.Mount("sysfs", own, "sysfs", unix.MS_RDONLY|unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, "") != nil {
		return mountMemory("/sys" + list) // a container that hides parts of /sys forbids that; no devices are better than the host's
	}
	return errors.Join(bind(own+list, "/sys"+list), bind(own+devices, "/sys"+devices), unix.Unmount(own, unix.MNT_DETACH))
}

// bind makes a file or folder appear at another path too.
func bind(from, to string) error {
	if err := unix.Mount(from, to, "", unix.MS_BIND|unix.MS_REC, ""); err != nil {
		return fmt.Errorf("mount over %s: %w", to, err)
	}
	return nil
}
