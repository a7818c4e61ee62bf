package compose

import (
	"fmt"
	"path"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"whitewater/internal/system"
)

// setTmpfsOptions reads the sizes, modes and owners of the folders in memory.
func (r *reader) setTmpfsOptions(role *system.Role, s types.ServiceConfig) {
	all := map[string]string{}
	add := func(target, option string) {
		if _, err := system.ParseTmpfsOptions(option); err == nil && option != "" {
			all[path.Clean(target)] = strings.TrimPrefix(all[path.Clean(target)]+","+option, ",")
		} else if err != nil && option != "rw" && option != "exec" && option != "nosuid" { // these always hold
			r.ignore(s.Name, "tmpfs: "+option)
		}
	}
	if s.ShmSize > 0 {
		add("/dev/shm", fmt.Sprintf("size=%d", s.ShmSize))
	}
	for _, v := range s.Volumes {
		if v.Type != types.VolumeTypeTmpfs || v.Tmpfs == nil {
			continue
		}
		if v.Tmpfs.Size > 0 {
			add(v.Target, fmt.Sprintf("size=%d", v.Tmpfs.Size))
		}
		if v.Tmpfs.Mode > 0 {
			add(v.Target, fmt.Sprintf("mode=%o", v.Tmpfs.Mode))
		}
	}
	for _, text := range s.Tmpfs {
		target, options, _ := strings.Cut(text, ":")
		for option := range strings.SplitSeq(options, ",") {
			add(target, option)
		}
	}
	if len(all) > 0 {
		role.TmpfsOptions = all
	}
}
