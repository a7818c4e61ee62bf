package system

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// Container holds the keys of nodes that run in an image. They mean what they mean in a compose file.
type Container struct {
	Image string `yaml:"image"` // the name of a container image, such as postgres:17
	Build *Build `yaml:"build"`
	// PullPolicy says when a registry is asked: missing (default: only for a name that the cache does not know), always or never.
	PullPolicy string `yaml:"pull_policy"`

	// Entrypoint stands before the command. It replaces the image's entrypoint, and drops the image's command.
	Entrypoint *[]string      `yaml:"entrypoint"`
	User       string         `yaml:"user"`        // a user of the image or a number, and optionally a colon and a group
	GroupAdd   yamlfile.Words `yaml:"group_add"`   // further groups of the user
	ExtraHosts []string       `yaml:"extra_hosts"` // further lines of /etc/hosts, as name=address
	WorkingDir string         `yaml:"working_dir"` // the folder in which commands start; default: the image's
	// Volumes are the folders that disk faults act on, in addition to the image's: /path, name:/path or ./host/path:/path, and optionally :ro.
	Volumes     []string       `yaml:"volumes"`
	Tmpfs       yamlfile.Words `yaml:"tmpfs"`     // folders in memory, which are empty at each start
	ReadOnly    bool           `yaml:"read_only"` // nodes can write only to volumes, to Tmpfs and to their own folder
	Healthcheck *Healthcheck   `yaml:"healthcheck"`

	// StopGracePeriod is the time between the stop signal and SIGKILL; default 10s.
	StopGracePeriod *yamlfile.Duration `yaml:"stop_grace_period"`
	// Contents are the texts of read-only files, by their paths in the container. They have no placeholders.
	Contents map[string]string `yaml:"contents"`

	// InitProcess is the key init of a compose file. Without it, a node of a system file has the process ids of its machine.
	InitProcess *bool    `yaml:"init_process"`
	Ulimits     []string `yaml:"ulimits"`    // name=number or name=soft:hard
	TTY         bool     `yaml:"tty"`        // the main process runs on a terminal
	StdinOpen   bool     `yaml:"stdin_open"` // its input never ends
	MemLimit    int64    `yaml:"mem_limit"`  // bytes above which the node is killed; 0: no limit

	Sysctls map[string]string `yaml:"sysctls"` // settings of the network stack; see [IsSysctl]
	// TmpfsOptions are those of folders in Tmpfs, or of /dev/shm, as in size=64m,mode=700.
	TmpfsOptions map[string]string `yaml:"tmpfs_options"`

	Pinned *Pinned `yaml:"pinned"`
}

// leastMemLimit is the smallest limit that Docker accepts.
const leastMemLimit = 6 << 20

// Build says how buildah, Podman or Docker makes the image. In a file, the context alone is enough.
type Build struct {
	Context    string            `yaml:"context"`    // a folder, relative to the system file
	Dockerfile string            `yaml:"dockerfile"` // a file, relative to Context; default: Dockerfile
	Args       map[string]string `yaml:"args"`       // values for the instructions ARG
	Target     string            `yaml:"target"`     // the stage to build; default: the last
	IfMissing  bool              `yaml:"if_missing"` // an image of that name in Docker or Podman is used, unless the harness has built it
}

// UnmarshalYAML implements yaml.Unmarshaler.
func (b *Build) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind == yaml.ScalarNode {
		b.Context = n.Value
		return nil
	}
	type keys Build
	return n.Load((*keys)(b))
}

// Healthcheck is a command that succeeds while a node is healthy. Keys that are not given are those of the image's own check.
type Healthcheck struct {
	// Test is a text for the shell, or a list that begins with CMD, CMD-SHELL or NONE.
	Test        yamlfile.Words    `yaml:"test"`
	Interval    yamlfile.Duration `yaml:"interval"`     // the time between two tests; default 30s
	Timeout     yamlfile.Duration `yaml:"timeout"`      // a test that takes longer has failed; default 30s
	Retries     int               `yaml:"retries"`      // after so many failures in a row, the node is unhealthy; default 3
	StartPeriod yamlfile.Duration `yaml:"start_period"` // the time after a start in which failures do not count
	Disable     bool              `yaml:"disable"`      // leaves out the image's check

	StartInterval yamlfile.Duration `yaml:"start_interval"` // the time between two tests within StartPeriod; default 5s
}

// Pinned is what the harness has found under an image's name. It writes this into a run's folder, and ignores it in your file.
type Pinned struct {
	ID          string       `yaml:"id"`          // the digest of the image's configuration
	Digest      string       `yaml:"digest"`      // the digest by which a registry knows the image
	Entrypoint  []string     `yaml:"entrypoint"`  // the image's own
	Command     []string     `yaml:"command"`     // the image's own
	StopSignal  string       `yaml:"stop_signal"` // the image's own
	Healthcheck *Healthcheck `yaml:"healthcheck"` // the image's own
	Volumes     []string     `yaml:"volumes"`     // the image's own
	Ports       []int        `yaml:"ports"`       // the TCP ports that the image exposes
}

// The values of Container.PullPolicy.
const (
	PullMissing = "missing"
	PullAlways  = "always"
	PullNever   = "never"
)

// The first words of Healthcheck.Test.
const (
	testNone  = "NONE"
	testWords = "CMD"
	testShell = "CMD-SHELL"
)

// HasImage reports whether the keys name an image.
func (c Container) HasImage() bool { return c.Image != "" || c.Build != nil }

// ImageName returns what messages call the image.
func (c Container) ImageName() string {
	if c.Image == "" && c.Build != nil {
		return "built from " + cmp.Or(c.Build.Context, ".")
	}
	return c.Image
}

// Images returns the keys of the system and of its roles that name an image, so that they can be pinned.
func (s *System) Images() []*Container {
	all := []*Container{&s.Container}
	for i := range s.Roles {
		all = append(all, &s.Roles[i].Container)
	}
	all = append(all, &s.suite.Container)
	return slices.DeleteFunc(all, func(c *Container) bool { return !c.HasImage() })
}

// inImageOf returns the system with the image of a role, if that has any.
func (s *System) inImageOf(role Role) *System {
	c := s.containerOf(role)
	if !c.HasImage() {
		return s
	}
	own := *s
	own.Container, own.StopSignal = c, cmp.Or(s.StopSignal, cmp.Or(c.Pinned, &Pinned{}).StopSignal)
	return &own
}

// withoutImages returns what [System.Kinds] returns for the nodes that run programs of the host.
func (s *System) withoutImages() []*System {
	for i := 0; i < min(s.Nodes, MachineLimit) && s.Of(i).HasImage(); i++ {
		if i == s.Nodes-1 {
			return nil
		}
	}
	return slices.DeleteFunc(s.Kinds(), func(own *System) bool { return own.HasImage() })
}

// containerOf returns the keys that hold for a role. One that names an image has only its own. Any other changes those of the system, and
// adds to its mounts.
func (s *System) containerOf(role Role) Container {
	c, own := s.Container, role.Container
	if own.HasImage() {
		return own
	}
	c.Entrypoint, c.Healthcheck = cmp.Or(own.Entrypoint, c.Entrypoint), cmp.Or(own.Healthcheck, c.Healthcheck)
	c.User, c.WorkingDir, c.ReadOnly = cmp.Or(own.User, c.User), cmp.Or(own.WorkingDir, c.WorkingDir), own.ReadOnly || c.ReadOnly
	c.GroupAdd, c.ExtraHosts = slices.Concat(c.GroupAdd, own.GroupAdd), slices.Concat(c.ExtraHosts, own.ExtraHosts)
	if c.StopGracePeriod = cmp.Or(own.StopGracePeriod, c.StopGracePeriod); own.Contents != nil {
		c.Contents = own.Contents
	}
	c.Volumes, c.Tmpfs = slices.Concat(c.Volumes, own.Volumes), slices.Concat(c.Tmpfs, own.Tmpfs)
	c.InitProcess, c.Ulimits = cmp.Or(own.InitProcess, c.InitProcess), slices.Concat(c.Ulimits, own.Ulimits)
	if own.TmpfsOptions != nil {
		c.TmpfsOptions = own.TmpfsOptions
	}
	if own.Sysctls != nil {
		c.Sysctls = own.Sysctls
	}
	c.MemLimit = cmp.Or(own.MemLimit, c.MemLimit)
	c.TTY, c.StdinOpen = c.TTY || own.TTY, c.StdinOpen || own.StdinOpen
	return c
}

// PathVariable returns what the key env says about PATH for the i-th node; "" if nothing.
func (s *System) PathVariable(i int) string {
	return s.Here(cmp.Or(s.Roles.Of(i).Env["PATH"], s.Env["PATH"]))
}

// CommandLine returns the entrypoint and the command, with their placeholders.
func (s *System) CommandLine() []string { return s.commandLine(s.Command) }

// commandLine puts the entrypoint before a command, which is by default the image's. The result may have placeholders.
func (c Container) commandLine(command []string) []string {
	switch {
	case c.Entrypoint != nil:
		return slices.Concat(*c.Entrypoint, command)
	case c.Pinned == nil:
		return command
	case len(command) == 0:
		command = yamlfile.EscapeAll(c.Pinned.Command)
	}
	return slices.Concat(yamlfile.EscapeAll(c.Pinned.Entrypoint), command)
}

// TurnsCheckOff reports whether a health check is there only to turn off that of the image.
func TurnsCheckOff(h *Healthcheck) bool {
	if h == nil {
		return false
	}
	return h.Disable || (len(h.Test) > 0 && h.Test[0] == testNone)
}

// orHealthcheck returns r or, if that names no way to tell, the health check. The harness tests more often than the interval, which only decides
// when the node would have become unhealthy.
func (c Container) orHealthcheck(r Ready) Ready {
	const usualTime, usualRetries, leastTime = 30 * time.Second, 3, 20 * time.Second
	own, image := *cmp.Or(c.Healthcheck, &Healthcheck{}), *cmp.Or(cmp.Or(c.Pinned, &Pinned{}).Healthcheck, &Healthcheck{})
	test := []string(own.Test)
	if len(test) == 0 {
		test = yamlfile.EscapeAll(image.Test)
	}
	if r.HTTP+r.Output+r.Ask != "" || r.Run != nil || own.Disable || len(test) == 0 || test[0] == testNone {
		return r
	}
	if r.Run = new(test[1:]); test[0] != testWords || len(test) == 1 {
		r.Run = &[]string{"/bin/sh", "-c", strings.Join(test[min(1, len(test)-1):], " ")}
	}
	r.Timeout = cmp.Or(r.Timeout, own.Timeout, image.Timeout, yamlfile.Duration(usualTime))
	round := cmp.Or(own.Interval, image.Interval, yamlfile.Duration(usualTime)) + r.Timeout
	unhealthy := cmp.Or(own.StartPeriod, image.StartPeriod) + yamlfile.Duration(cmp.Or(own.Retries, image.Retries, usualRetries))*round
	r.Within = cmp.Or(r.Within, max(unhealthy, yamlfile.Duration(leastTime)))
	return r
}

// NextHealthcheck returns the age of a container at which Docker tests its health next; 0 if it has no health check.
func (c Container) NextHealthcheck(age time.Duration) time.Duration {
	if c.orHealthcheck(Ready{}).Run == nil {
		return 0
	}
	own, image := *cmp.Or(c.Healthcheck, &Healthcheck{}), *cmp.Or(cmp.Or(c.Pinned, &Pinned{}).Healthcheck, &Healthcheck{})
	interval := own.Interval.Or(image.Interval.Or(30 * time.Second))
	if age < time.Duration(cmp.Or(own.StartPeriod, image.StartPeriod)) {
		interval = own.StartInterval.Or(image.StartInterval.Or(5 * time.Second))
	}
	return age.Truncate(interval) + interval
}

func validateContainers(s *System, v yamlfile.Value) {
	validateContainer(s, v, s.Container, s.HasImage())
	for _, role := range s.Roles {
		validateContainer(s, v.At("roles", role.Name), role.Container, s.containerOf(role).HasImage())
	}
	if len(s.Images()) > 0 && !v.At("machines").Given() {
		s.Machines = true
	}
	for name, setting := range s.Vary {
		if s.HasImage() && len(s.Command) == 0 && len(setting.Args) > 0 && len(setting.Service) == 0 && !s.Roles.areServices() {
			v.At("vary", name).Wrong("its args would replace the image's command: write that under command")
		}
	}
}

func validateContainer(s *System, v yamlfile.Value, c Container, hasImage bool) {
	for _, key := range []string{
		"init_process", "ulimits", "tty", "stdin_open", "sysctls", "tmpfs_options", "mem_limit",
		"pull_policy", "entrypoint", "user", "group_add", "extra_hosts", "working_dir", "volumes", "tmpfs", "read_only", "healthcheck", "stop_grace_period", "contents",
	} {
		if v.At(key).Given() && (!hasImage || key == "pull_policy" && !c.HasImage()) {
			v.At(key).Unresolved("needs image or build: add one, or remove this key")
		}
	}
	if v.At("ordinary_user").Given() && hasImage {
		v.At("ordinary_user").Wrong("an image has its own users: write user instead")
	}
	if c.PullPolicy != "" {
		yamlfile.OneOf(v.At("pull_policy"), "policy", c.PullPolicy, []string{PullMissing, PullAlways, PullNever})
	}
	if c.Build != nil {
		v.At("build").Placeholders(c.Build.Context, []string{valueHere})
	}
	validateWords(s, v.At("entrypoint"), words(c.Entrypoint))
	if c.WorkingDir != "" && !path.IsAbs(c.WorkingDir) {
		v.At("working_dir").Wrong("%q: write a folder that begins with /", c.WorkingDir)
	}
	v.At("working_dir").Placeholders(c.WorkingDir, nil)
	validateMounts(s, v, c)
	validateSysctls(v.At("sysctls"), c.Sysctls)
	validateTmpfsOptions(v.At("tmpfs_options"), c.TmpfsOptions, slices.Concat(s.Tmpfs, c.Tmpfs), s.Compose)
	validateUlimits(v.At("ulimits"), c.Ulimits)
	if c.MemLimit != 0 && c.MemLimit < leastMemLimit {
		v.At("mem_limit").Wrong("write a number of bytes, at least %d (6 MiB)", leastMemLimit)
	}
	for target := range c.Contents {
		if !isMountPoint(target) {
			v.At("contents", target).Wrong("write the path of a file below /")
		}
	}
	validateExtraHosts(v.At("extra_hosts"), c.ExtraHosts)
	if h := c.Healthcheck; h != nil {
		at := v.At("healthcheck")
		validateWords(s, at.At("test"), h.Test)
		at.At("retries").Between(h.Retries, 0, 10_000)
		if len(h.Test) > 0 && h.Test[0] != testNone && slices.Contains([]string{testWords, testShell}, h.Test[0]) == (len(h.Test) == 1) {
			at.At("test").Wrong("write a text for the shell, or a list such as [CMD, redis-cli, ping]")
		}
	}
}
