package hunt

import (
	"errors"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/runfolder"
)

// leaveOutDisks takes the disk faults out of all further plans, if the error of a run says that the nodes cannot have them. It returns
// other errors, and that one too if no fault is left.
func (h *Hunt) leaveOutDisks(err error) error {
	need, ok := errors.AsType[*runfolder.NeedError](err)
	if !ok {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.o.Drawer.NoDisks = need
	if h.list.isMade() {
		h.list.driver.GiveUp(listed.Power, need.Error()+"; --faults=-power leaves it out")
	}
	kinds, unavailable := h.o.Drawer.Faults()
	if len(kinds) == 0 {
		return need
	}
	return h.o.Folder.SetFaults(kinds, unavailable)
}
