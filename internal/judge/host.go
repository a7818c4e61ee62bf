package judge

import (
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// hostTrouble explains failures by what the host lacked: memory, disk space, a port, or the time to pass on packets.
type hostTrouble struct {
	*facts
	timing *timing
	table  check.Table
}

func (h *hostTrouble) droppedPackets(check.Finding) []trouble {
	if h.course.DroppedPackets == 0 {
		return nil
	}
	return canCause(fmt.Sprintf("this machine was too busy to pass on %s between the nodes", plural.Count(h.course.DroppedPackets, "packet")), h.timing.troubled(runfolder.PacketsDropped)...)
}

// fullHostDisk may make a node stop, refuse or leave gaps in its event log, but it is no reason for a wrong answer.
func (h *hostTrouble) fullHostDisk(f check.Finding) []trouble {
	if isWrongAnswer(h.table, f) {
		return nil
	}
	why := "but the disk of this run had only " + h.course.Machine.DiskShort + " free, which can cause that: free space, or choose another --out"
	return []trouble{{spans: h.shortDisk(), why: why}}
}

// shortDisk returns when the disk had little space. A node may take the system's patience to notice that there is space again.
func (h *hostTrouble) shortDisk() []span {
	if h.course.Machine.DiskShort == "" {
		return nil
	}
	spans := h.timing.troubled(runfolder.DiskShort)
	for i, s := range spans {
		if s.to == load.Forever {
			spans[i].from = h.course.Machine.DiskShortFrom - 1
		} else if h.course.Machine.DiskFull { // files may be damaged
			spans[i].to = load.Forever
		}
	}
	return spans
}

func (h *hostTrouble) outOfMemory(f check.Finding) (all []trouble) {
	for _, e := range h.course.Exits {
		if !e.OutOfMemory {
			continue
		}
		why := "but this machine had too little memory for " + e.Node
		if all = append(all, h.timing.absence(e, f, why)); h.system.Volatile && isWrongAnswer(h.table, f) {
			all = append(all, trouble{spans: since(e.Mono, f), why: why})
		}
	}
	return all
}

func (h *hostTrouble) takenPort(f check.Finding) (all []trouble) {
	for _, e := range h.course.Exits {
		if e.PortTaken {
			all = append(all, h.timing.absence(e, f, "but another program had taken a port of "+e.Node))
		}
	}
	return all
}
