package compose

import (
	"regexp"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/system"
)

var jobName = regexp.MustCompile(`(?i)(^|[^a-z])(init|setup|migrat|seed|create|bootstrap|provision)`)

// setTimes says how long a stop may take, and how long faults wait for a service that may be a part of the setup. A compose file does not
// tell such a job from a worker, so the wait is longer the more the service looks like a job.
func setTimes(role *system.Role, s types.ServiceConfig) {
	if s.StopGracePeriod != nil {
		role.StopGracePeriod = new(yamlfile.Duration(*s.StopGracePeriod))
	}
	switch {
	case !role.MayEnd || s.StdinOpen || s.Tty:
	case jobName.MatchString(s.Name):
		role.EndWithin = yamlfile.Duration(2 * time.Minute)
	case role.Restart == system.RestartNo:
		role.EndWithin = yamlfile.Duration(30 * time.Second)
	default:
		role.EndWithin = yamlfile.Duration(10 * time.Second)
	}
}

func setHooks(role *system.Role, s types.ServiceConfig) {
	for _, hook := range s.PostStart {
		role.PostStart = append(role.PostStart, system.Hook{Run: hook.Command, User: hook.User, WorkingDir: hook.WorkingDir, Env: hook.Environment.ToMapping()})
	}
}
