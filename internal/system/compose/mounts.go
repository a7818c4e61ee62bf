package compose

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/system"
)

var engineSocket = regexp.MustCompile(`(docker|podman|containerd)\.sock`)

// hostPath returns an absolute path as a system file writes it. One in the project, or near it, becomes relative, so that a hunt is the
// same in each checkout.
func (r *reader) hostPath(name string) string {
	top, _, _ := strings.Cut(strings.TrimPrefix(r.WorkingDir, "/"), "/")
	if relative, err := filepath.Rel(r.WorkingDir, name); err == nil && strings.HasPrefix(name+"/", "/"+top+"/") {
		name = "./" + relative
	}
	return yamlfile.Escape(name)
}

func (r *reader) setMounts(role *system.Role, s types.ServiceConfig) {
	mount := func(source, target string, readOnly bool) {
		text := strings.TrimPrefix(source+":"+yamlfile.Escape(path.Join("/", target)), ":")
		if readOnly {
			text += ":ro"
		}
		role.Volumes = append(role.Volumes, text)
	}
	for _, v := range s.Volumes {
		switch {
		case v.Type == types.VolumeTypeBind && engineSocket.MatchString(v.Source):
			r.refuse(s.Name, "volumes: the engine's socket "+v.Source, leaveOut)
		case v.Type == types.VolumeTypeBind:
			mount(r.hostPath(v.Source), v.Target, v.ReadOnly)
		case v.Type == types.VolumeTypeVolume:
			mount(v.Source, v.Target, v.ReadOnly)
		case v.Type == types.VolumeTypeTmpfs:
			role.Tmpfs = append(role.Tmpfs, v.Target)
		default:
			r.refuse(s.Name, "volumes.type: "+v.Type, "use volume, bind or tmpfs")
		}
	}
	for _, text := range s.Tmpfs {
		target, _, _ := strings.Cut(text, ":")
		role.Tmpfs = append(role.Tmpfs, target)
	}
	mountFile := func(key, folder string, from types.FileObjectConfig, use types.FileReferenceConfig) {
		target := cmp.Or(use.Target, use.Source)
		if !path.IsAbs(target) {
			target = path.Join(folder, target)
		}
		if from.File != "" {
			mount(r.hostPath(from.File), target, true)
		} else {
			r.setContent(role, s.Name, key+"."+use.Source, target, from)
		}
	}
	for _, use := range s.Configs {
		mountFile("configs", "/", types.FileObjectConfig(r.Configs[use.Source]), types.FileReferenceConfig(use))
	}
	for _, use := range s.Secrets {
		mountFile("secrets", "/run/secrets", types.FileObjectConfig(r.Secrets[use.Source]), types.FileReferenceConfig(use))
	}
}

// setContent gives a service a config or a secret whose text is in the compose file, or in a variable.
func (r *reader) setContent(role *system.Role, service, key, target string, from types.FileObjectConfig) {
	if _, isSet := r.variables[from.Environment]; from.Environment != "" && !isSet && from.Content == "" {
		r.refusals.add(key+" needs the variable "+from.Environment+": set it, or add it to .env", service)
	} else if bool(from.External) || from.Driver != "" {
		r.refuse(service, key+" from the engine", "put the text into a file")
	}
	if r.use(from.Environment); role.Contents == nil {
		role.Contents = map[string]string{}
	}
	role.Contents[target] = from.Content
}
