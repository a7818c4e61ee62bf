//go:build !linux

package ids

import (
	"errors"
	"os"
	"os/exec"

	"whitewater/internal/base/reexec"
)

var errLinuxOnly = errors.New("user namespaces need Linux")

func Helpers() []reexec.Helper    { return nil }
func Missing() error              { return errLinuxOnly }
func Name() string                { return "" }
func Command(...string) *exec.Cmd { return &exec.Cmd{Err: errLinuxOnly} }
func Start(*exec.Cmd) error       { return errLinuxOnly }
func Run(*exec.Cmd) error         { return errLinuxOnly }
func GiveBack(string) error       { return errLinuxOnly }
func RemoveAll(dir string) error  { return os.RemoveAll(dir) }
func Leave(string) error          { return errLinuxOnly }
