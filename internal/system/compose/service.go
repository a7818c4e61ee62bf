package compose

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/system"
)

// role translates a service. It adds the addresses that it hands out to "taken".
func (r *reader) role(s types.ServiceConfig, taken map[netip.Addr]bool) system.Role {
	role := system.Role{
		Container: system.Container{
			User: s.User, GroupAdd: s.GroupAdd, WorkingDir: s.WorkingDir, ReadOnly: s.ReadOnly, Healthcheck: healthcheck(s.HealthCheck),
			ExtraHosts: r.extraHosts(s),
		},
		Count: s.GetScale(), Command: yamlfile.EscapeAll(s.Command), Env: map[string]string{}, Networks: r.networks(s, taken),
	}
	if s.Entrypoint != nil {
		role.Entrypoint = new(yamlfile.EscapeAll(s.Entrypoint))
	}
	for name, value := range s.Environment.ToMapping() {
		if role.Env[name] = yamlfile.Escape(value); os.Getenv(name) == value { // a name without a value passes it on
			r.use(name)
		}
	}
	if s.StopSignal != "" {
		role.StopSignal = "SIG" + strings.TrimPrefix(strings.ToUpper(s.StopSignal), "SIG")
	}
	setProcess(&role, s)
	for _, set := range []func(*system.Role, types.ServiceConfig){r.setImage, r.setNames, r.setMounts, r.setTmpfsOptions, r.setSysctls, r.setPorts, setPublished, r.setLife, setTimes, setHooks} {
		set(&role, s)
	}
	return role
}

func (r *reader) setImage(role *system.Role, s types.ServiceConfig) {
	role.Image = cmp.Or(s.Image, strings.ToLower(r.Name+"-"+s.Name)) // as Docker names what it builds
	if b := s.Build; b != nil && !filepath.IsAbs(b.Context) {
		r.refuse(s.Name, "build.context: "+b.Context, "clone the repository, and name its folder")
	} else if b != nil {
		role.Build = &system.Build{Context: r.hostPath(b.Context), Args: b.Args.ToMapping(), Target: b.Target}
		role.Build.IfMissing = s.Image != "" && s.PullPolicy != types.PullPolicyBuild
		if b.Dockerfile != "Dockerfile" { // by default, the builder also finds a Containerfile
			role.Build.Dockerfile = b.Dockerfile
		}
	}
	switch s.PullPolicy {
	case types.PullPolicyAlways, types.PullPolicyNever:
		role.PullPolicy = s.PullPolicy
	case "", types.PullPolicyMissing, types.PullPolicyIfNotPresent, types.PullPolicyBuild:
	default:
		r.ignore(s.Name, "pull_policy: "+s.PullPolicy)
	}
	if s.Platform != "" && !strings.HasPrefix(s.Platform, "linux/"+runtime.GOARCH) {
		r.ignore(s.Name, "platform: "+s.Platform)
	}
}

func healthcheck(h *types.HealthCheckConfig) *system.Healthcheck {
	if h == nil {
		return nil
	}
	duration := func(d *types.Duration) yamlfile.Duration { return yamlfile.Duration(*cmp.Or(d, new(types.Duration))) }
	return &system.Healthcheck{
		Test: yamlfile.EscapeAll(h.Test), Interval: duration(h.Interval), Timeout: duration(h.Timeout), StartPeriod: duration(h.StartPeriod),
		Retries: int(*cmp.Or(h.Retries, new(uint64))), Disable: h.Disable, StartInterval: duration(h.StartInterval),
	}
}

// maxPorts is how many ports of a service get a name. All others can be reached too.
const maxPorts = 32

// setPorts names the TCP ports that a service publishes or exposes: p5432, unless the file has a name.
func (r *reader) setPorts(role *system.Role, s types.ServiceConfig) {
	all := slices.Clone(s.Ports)
	for _, text := range s.Expose {
		exposed, err := types.ParsePortConfig(text)
		if all = append(all, exposed...); err != nil {
			r.refuse(s.Name, "expose: "+text, "write a port, or a range of ports")
		}
	}
	role.PortNumbers = map[string]int{}
	for _, p := range all {
		number := int(p.Target)
		if cmp.Or(p.Protocol, "tcp") != "tcp" || len(role.Ports) == maxPorts || slices.Contains(slices.Collect(maps.Values(role.PortNumbers)), number) {
			continue
		}
		name := strings.ReplaceAll(plainName(p.Name), "-", "_")
		if name < "a" || slices.Contains(role.Ports, name) {
			name = system.PortName(number)
		}
		role.Ports, role.PortNumbers[name] = append(role.Ports, name), number
	}
}

// setLife says when a service starts, and what its exit means.
func (r *reader) setLife(role *system.Role, s types.ServiceConfig) {
	conditions := map[string]string{types.ServiceConditionHealthy: system.Healthy, types.ServiceConditionCompletedSuccessfully: system.Completed}
	role.DependsOn = system.Dependencies{}
	for name, d := range s.DependsOn {
		if other, starts := r.names[name]; starts { // compose-go has refused a required one that a profile leaves out
			role.DependsOn[other] = cmp.Or(conditions[d.Condition], system.Started)
		}
	}
	for _, other := range r.Services {
		role.Once = role.Once || other.DependsOn[s.Name].Condition == types.ServiceConditionCompletedSuccessfully
	}
	policy, _, limited := strings.Cut(s.Restart, ":")
	if limited {
		r.ignore(s.Name, fmt.Sprintf("the limit in restart: %s", s.Restart))
	}
	if s.Deploy != nil && s.Deploy.RestartPolicy != nil {
		policy = cmp.Or(s.Deploy.RestartPolicy.Condition, "any")
	}
	role.Restart = cmp.Or(map[string]string{"any": system.RestartAlways, "none": system.RestartNo}[policy], policy)
	isChecked := role.Healthcheck != nil && !system.TurnsCheckOff(role.Healthcheck)
	role.MayEnd = !role.Once && !role.Restarts(0) && len(s.Ports)+len(s.Expose) == 0 && !isChecked
}
