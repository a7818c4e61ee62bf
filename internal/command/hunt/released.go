package hunt

import (
	"embed"
	"io/fs"
	"regexp"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/launch"
	"whitewater/internal/system"
	"whitewater/internal/system/compose"
)

// released has the shipped system files as RELEASE/NAME.yaml, if they have changed since. make upgrade-test names those that are missing.
//
//go:embed released
var released embed.FS

// beganInRelease reports whether a hunt was begun with the same flags, and with a released version of the shipped system "name", or
// with a release's translation of the same compose file. A hunt that has a [campaignfolder.Manifest.Source] needs none of that.
func (f *Command) beganInRelease(old campaignfolder.Manifest, now *system.System, name string) bool {
	isSubject := func(sys *system.System) bool {
		then, _, err := f.subject(sys)
		return err == nil && (then.Digest == old.Digest || then.Portable == old.Portable)
	}
	now = withoutStartIntervalsOfImages(now)
	if isSubject(now) {
		return true
	}
	if now.Compose {
		return slices.ContainsFunc([]*system.System{now, withoutUncheckedJobs(now)}, func(then *system.System) bool {
			return isSubject(then) || isSubject(withoutMemLimits(withJobsByName(then))) || isSubject(releasedTranslation(then))
		})
	}
	name = launch.ShippedName(name)
	releases, _ := fs.Glob(released, "released/*") // the pattern is correct
	for _, release := range releases {
		text, err := released.ReadFile(release + "/" + name + ".yaml")
		if err != nil {
			continue
		}
		sys, err := system.Parse(name, text)
		if err != nil || f.Apply(sys) != nil {
			continue
		}
		if isSubject(sys) {
			return true
		}
	}
	return false
}

// withoutStartIntervalsOfImages returns a system as release bee8d125 described it, which did not read them.
func withoutStartIntervalsOfImages(now *system.System) *system.System {
	then := *now
	then.Roles = slices.Clone(now.Roles)
	for _, keys := range then.Images() {
		if keys.Pinned == nil || keys.Pinned.Healthcheck == nil {
			continue
		}
		keys.Pinned = new(*keys.Pinned)
		keys.Pinned.Healthcheck = new(*keys.Pinned.Healthcheck)
		keys.Pinned.Healthcheck.StartInterval = 0
	}
	return &then
}

// withoutUncheckedJobs returns a compose file's system as release bee8d125 described it, which took a service whose health check is off for a server.
func withoutUncheckedJobs(now *system.System) *system.System {
	return withEachRole(now, func(r *system.Role) {
		if !system.TurnsCheckOff(r.Healthcheck) {
			return
		}
		r.MayEnd = r.MayEnd && !r.PresumedEnd
		r.PresumedEnd = false
		if time.Duration(r.EndWithin) == compose.JobTime {
			r.EndWithin = 0
		}
	})
}

// withJobsByName returns a compose file's system as release d6864e3f described its jobs, whose time it guessed from their names.
func withJobsByName(now *system.System) *system.System {
	jobName := regexp.MustCompile(`(?i)(^|[^a-z])(init|setup|migrat|seed|create|bootstrap|provision)`)
	return withEachRole(now, func(r *system.Role) {
		r.PresumedEnd = false
		switch {
		case time.Duration(r.EndWithin) != compose.JobTime: // the file states it, or the service is no job
		case jobName.MatchString(r.Name):
			r.EndWithin = yamlfile.Duration(2 * time.Minute)
		case r.Restart == system.RestartNo:
			r.EndWithin = yamlfile.Duration(30 * time.Second)
		}
	})
}

// withoutMemLimits returns a compose file's system as release d6864e3f described it, which ignored the limits on memory.
func withoutMemLimits(now *system.System) *system.System {
	return withEachRole(now, func(r *system.Role) { r.MemLimit = 0 })
}

// releasedTranslation returns a compose file's system as release 6b66484d described it. It names the keys of a container that existed then,
// so that later ones drop out by themselves.
func releasedTranslation(now *system.System) *system.System {
	return withEachRole(now, func(r *system.Role) {
		r.Container = system.Container{
			Image: r.Image, Build: r.Build, PullPolicy: r.PullPolicy, Entrypoint: r.Entrypoint, User: r.User, GroupAdd: r.GroupAdd,
			ExtraHosts: r.ExtraHosts, WorkingDir: r.WorkingDir, Volumes: r.Volumes, Tmpfs: r.Tmpfs, ReadOnly: r.ReadOnly,
			Healthcheck: r.Healthcheck, Pinned: r.Pinned,
		}
		if r.Build != nil {
			r.Build = new(*r.Build)
			r.Build.IfMissing = false
		}
		if r.Healthcheck != nil {
			r.Healthcheck = new(*r.Healthcheck)
			r.Healthcheck.StartInterval = 0
		}
		r.EndWithin, r.Presumed, r.Networks = 0, false, slices.Clone(r.Networks)
		r.PresumedEnd = false
		for i := range r.Networks {
			r.Networks[i].Dynamic, r.Networks[i].Domain = false, ""
		}
	})
}

func withEachRole(now *system.System, change func(*system.Role)) *system.System {
	then := *now
	then.Roles = slices.Clone(now.Roles)
	for i := range then.Roles {
		change(&then.Roles[i])
	}
	return &then
}
