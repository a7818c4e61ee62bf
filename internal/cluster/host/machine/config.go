package machine

// Config describes one boot of a machine.
type Config struct {
	Name string // the host name; the machine's ids follow from it
	// Needs are files and folders of the host that the machine shares with it, even if they are below /run or /dev/shm. They need not exist.
	Needs []string
	// Mentioned are the paths below /run and /dev/shm that the system file has. The machine sees them even if they are sockets.
	Mentioned []string
	Restarts  []Clock // the clocks that count from this boot, if the kernel allows it; the others are those of the host
	// NoProcessIDs leaves the machine the process ids of the site. Only then can a command get ids of its own, as a container does.
	// Such a machine does not end its commands.
	NoProcessIDs bool
}

// Clock is a clock that counts from the boot. Its value is the kernel's name for it.
type Clock string

// The clocks.
const (
	Uptime    Clock = "boottime" // CLOCK_BOOTTIME, /proc/uptime, sysinfo, and the time of the boot in /proc/stat
	Monotonic Clock = "monotonic"
)

// LoopbackNames are the first lines of /etc/hosts.
const LoopbackNames = "127.0.0.1 localhost\n::1 ip6-localhost\n"
