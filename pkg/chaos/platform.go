package chaos

import "runtime"

// needsLinux refuses a feature that asks the kernel about the sockets of other processes, unless this is Linux.
func needsLinux(feature, remedy string) error {
	if runtime.GOOS == "linux" {
		return nil
	}
	return invalidf("%s needs Linux, but the proxy runs on %s: %s", feature, runtime.GOOS, remedy)
}
