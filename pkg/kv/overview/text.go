package overview

import (
	"fmt"
	"time"
)

// Contact formats the time since the last contact, such as "12ms", "3.4s" or "2m0s". It returns "-" if there was no contact.
func (s *State) Contact() string {
	if s.ContactMS == nil {
		return "-"
	}
	d := time.Duration(*s.ContactMS) * time.Millisecond
	switch {
	case d >= time.Minute:
		d = d.Round(time.Second)
	case d >= time.Second:
		d = d.Round(100 * time.Millisecond)
	}
	return d.String()
}

// DiskFree formats the free space, such as "41.2 GiB". It returns "-" if it is not known.
func (s *State) DiskFree() string {
	if s.DiskFreeBytes == 0 {
		return "-"
	}
	size, unit := float64(s.DiskFreeBytes)/(1<<20), "MiB"
	if size >= 1<<10 {
		size, unit = size/(1<<10), "GiB"
	}
	return fmt.Sprintf("%.1f %s", size, unit)
}

// HeartbeatRate formats the heartbeats to one peer, such as "8/s, peak 9". It returns "-" if the node has reported none.
func (s *State) HeartbeatRate() string {
	if s.Heartbeats == nil || s.Heartbeats.Peak == 0 {
		return "-"
	}
	return fmt.Sprintf("%d/s, peak %d", s.Heartbeats.LastSecond, s.Heartbeats.Peak)
}
