package system

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/base/yamlfile"
)

// TmpfsOptions describe a folder in memory.
type TmpfsOptions struct {
	Size        string // as the kernel reads it; "": no limit of its own
	Mode        uint32
	User, Group int
}

var tmpfsOption = regexp.MustCompile(`^(size=\d{1,15}[kmgKMG%]?|mode=0?[0-7]{1,4}|[ug]id=\d{1,9})$`)

// ParseTmpfsOptions reads a value of Container.TmpfsOptions, which may be empty.
func ParseTmpfsOptions(text string) (TmpfsOptions, error) {
	o := TmpfsOptions{Mode: 0o1777}
	for option := range strings.SplitSeq(text, ",") {
		if option != "" && !tmpfsOption.MatchString(option) {
			return o, fmt.Errorf("%q: write options as in size=64m,mode=700,uid=999,gid=999", option)
		}
		switch name, value, _ := strings.Cut(option, "="); name { // the pattern has checked the numbers
		case "size":
			o.Size = value
		case "mode":
			mode, _ := strconv.ParseUint(value, 8, 32)
			o.Mode = uint32(mode)
		case "uid":
			o.User, _ = strconv.Atoi(value)
		case "gid":
			o.Group, _ = strconv.Atoi(value)
		}
	}
	return o, nil
}

func validateTmpfsOptions(v yamlfile.Value, options map[string]string, folders []string, compose bool) {
	for target, text := range options {
		known := compose && target == "/dev/shm" || slices.ContainsFunc(folders, func(folder string) bool { return path.Clean(folder) == target })
		if _, err := ParseTmpfsOptions(text); err != nil {
			v.At(target).Wrong("%v", err)
		} else if !known {
			v.At(target).Unresolved("this folder is not in memory: add it to tmpfs")
		}
	}
}
