package up

import (
	"errors"
	"os"

	"whitewater/internal/base/shell"
	"whitewater/internal/cluster/attach"
	"whitewater/internal/cluster/publish"
	"whitewater/internal/system"
)

// publish opens the system's published ports if the user has asked for that, and otherwise none.
func (f Options) publish(sys *system.System, socket attach.Address) (*publish.Forwarder, error) {
	if !f.Publish {
		return publish.Open(nil, nil)
	}
	ports, err := publish.Of(sys)
	switch {
	case err != nil:
		return nil, shell.Usage("--publish: %w", err)
	case !sys.Machines || len(ports) == 0 && sys.NeedsMachines() == "":
		return nil, shell.Usage("--publish is for services on machines, as those of a compose file: remove it")
	}
	for i := 0; f.FreePorts && i < len(ports); i++ {
		ports[i].First, ports[i].Last = 0, 0
	}
	open, err := publish.Open(ports, socket.Dial)
	if errors.Is(err, os.ErrPermission) {
		return nil, shell.Usage("%w: only root may open so low a port: publish another one, or give --free-ports", err)
	} else if err != nil {
		return nil, shell.Usage("%w: free that port, or give --free-ports", err)
	}
	return open, nil
}
