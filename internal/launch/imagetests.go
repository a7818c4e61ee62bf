package launch

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"reflect"
	"slices"
	"strings"

	"whitewater/internal/cluster"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
)

// findTestsInImages notes in the system of a compose file which services hold test commands, unless the user has named the tests.
func findTestsInImages(sys *system.System, out io.Writer) error {
	if !sys.Compose || len(sys.Tests.Services) > 0 {
		return nil
	}
	var holders, reporters []string
	for i, own := range sys.Kinds() {
		if !own.HasImage() {
			continue
		}
		role, found := sys.Roles[i], testcmd.Folder{}
		files, err := cluster.Preview(own)
		if err == nil && !role.Once {
			err = found.AddService(role.Name, files)
		}
		if err != nil {
			return err
		}
		if len(found.Templates) > 0 {
			holders = append(holders, role.Name)
		}
		if len(role.Ports) == 0 && reportsSetup(own.CommandLine(), files) {
			reporters = append(reporters, role.Name)
		}
	}
	if len(holders) == 0 {
		return nil
	}
	if sys.Tests.Folder != "" {
		fmt.Fprintf(out, "not run: the tests in %s, because a folder of tests is given\n", strings.Join(holders, ", "))
		return nil
	}
	sys.Tests.Services = holders
	text := "tests found in " + strings.Join(holders, ", ")
	if spared := spareClients(sys); len(spared) > 0 {
		text += "; faults spare " + strings.Join(spared, ", ")
	}
	if len(reporters) > 0 {
		sys.Tests.AwaitSetup = true
		text += "; runs wait until " + strings.Join(reporters, " or ") + " reports the setup as complete"
	}
	fmt.Fprintln(out, text)
	return nil
}

// spareClients spares the services that exist only for their tests: they have no port, no other depends on them, and none uses their
// image for anything else.
func spareClients(sys *system.System) (spared []string) {
	if !slices.ContainsFunc(sys.Roles, func(r system.Role) bool {
		return r.IsExposed() && (len(r.Ports) > 0 || !slices.Contains(sys.Tests.Services, r.Name))
	}) {
		return nil
	}
	isClient := func(role system.Role) bool {
		return slices.Contains(sys.Tests.Services, role.Name) && len(role.Ports) == 0 &&
			!slices.ContainsFunc(sys.Roles, func(r system.Role) bool { return r.DependsOn[role.Name] != "" })
	}
	for i, role := range sys.Roles {
		otherUse := func(r system.Role) bool {
			return !r.Once && r.Image == role.Image && (!isClient(r) || !runAlike(r, role))
		}
		if isClient(role) && !slices.ContainsFunc(sys.Roles, otherUse) {
			sys.Roles[i].Spared, spared = true, append(spared, role.Name)
		}
	}
	return spared
}

// runAlike reports whether two services with one image do the same. A variable can choose what an image does, unless the command only waits.
func runAlike(a, b system.Role) bool {
	waits := len(a.Command) > 0 && slices.Contains([]string{"sleep", "tail"}, path.Base(a.Command[0]))
	return slices.Equal(a.Command, b.Command) && slices.Equal(a.Args, b.Args) && reflect.DeepEqual(a.Entrypoint, b.Entrypoint) && (waits || maps.Equal(a.Env, b.Env))
}

// reportsSetup reports whether a command, or a file that it names, contains the record antithesis_setup or an SDK's call that writes it.
func reportsSetup(command []string, files testcmd.Files) bool {
	line := strings.Join(command, " ")
	return mentionsSetup(strings.NewReader(line)) || slices.ContainsFunc(strings.Fields(line), func(word string) bool {
		if info, err := os.Stat(files.File(word)); err != nil || !info.Mode().IsRegular() {
			return false
		}
		file, err := os.Open(files.File(word))
		if err != nil {
			return false
		}
		defer file.Close()
		return mentionsSetup(file)
	})
}

func mentionsSetup(text io.ReaderAt) bool {
	const size, overlap = 1 << 20, 32
	part := make([]byte, size+overlap)
	for at := int64(0); ; at += size {
		n, err := text.ReadAt(part, at)
		if found := bytes.Contains(part[:n], []byte("antithesis_setup")) || bytes.Contains(part[:n], []byte("setup_complete(")); found || err != nil {
			return found
		}
	}
}
