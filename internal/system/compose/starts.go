package compose

import (
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/system"
)

// JobTime is how long the first fault waits for a service that may be a part of the setup. A compose file does not tell such a job from a worker.
const JobTime = 10 * time.Second

// setTimes says how long a stop and a job may take.
func setTimes(role *system.Role, s types.ServiceConfig) {
	if s.StopGracePeriod != nil {
		role.StopGracePeriod = new(yamlfile.Duration(*s.StopGracePeriod))
	}
	role.PresumedEnd = role.MayEnd
	if role.MayEnd && !s.StdinOpen && !s.Tty {
		role.EndWithin = yamlfile.Duration(JobTime)
	}
}

func setHooks(role *system.Role, s types.ServiceConfig) {
	for _, hook := range s.PostStart {
		role.PostStart = append(role.PostStart, system.Hook{Run: hook.Command, User: hook.User, WorkingDir: hook.WorkingDir, Env: hook.Environment.ToMapping()})
	}
}
