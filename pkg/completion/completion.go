package completion

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Name is the command that prints a script.
const Name = "completion"

var shells = []string{"bash", "zsh", "fish"}

// withoutPackage is the beginning of the script for bash. The rest of the script needs functions from the package bash-completion. Debian
// does not load them in every shell, so these lines load them, or print an error.
const withoutPackage = `if ! declare -F _get_comp_words_by_ref >/dev/null && ! . /usr/share/bash-completion/bash_completion 2>/dev/null; then
    echo "completion needs the package bash-completion: install it, and start a new shell" >&2
    return 1
fi

`

// choices is the key of the annotation that lists a flag's possible values.
const choices = "completion_choices"

// Choices sets the values that the shell suggests for a flag. It panics if there is no such flag.
func Choices(flags *pflag.FlagSet, name string, values ...string) {
	if err := flags.SetAnnotation(name, choices, values); err != nil {
		panic(err)
	}
}

// NewCommand returns the "completion" subcommand for the program with the given name.
func NewCommand(name string) *cobra.Command {
	return &cobra.Command{
		Use:   Name + " " + strings.Join(shells, "|"),
		Short: "Print a script that lets a shell complete commands and flags",
		Long: fmt.Sprintf("Print a script that lets a shell complete the commands and flags of %[1]s.\nTo use it, add a line to the shell's start-up file:\n\n"+
			"  ~/.bashrc                   . <(%[1]s completion bash)\n"+
			"  ~/.zshrc, after compinit    . <(%[1]s completion zsh)\n"+
			"  ~/.config/fish/config.fish  %[1]s completion fish | source", name),
		ValidArgs: shells,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 || !slices.Contains(shells, args[0]) {
				return fmt.Errorf("name one shell: %s completion %s", name, strings.Join(shells, "|"))
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error { return write(cmd.OutOrStdout(), name, args[0]) },
	}
}

func write(w io.Writer, program, shell string) error {
	named := &cobra.Command{Use: program} // the scripts depend only on the program's name
	switch shell {
	case "bash":
		if _, err := io.WriteString(w, withoutPackage); err != nil {
			return err
		}
		return named.GenBashCompletionV2(w, true)
	case "zsh":
		return named.GenZshCompletion(w)
	}
	return named.GenFishCompletion(w, true)
}

// AddValues registers the completion of flag values for cmd and all its subcommands.
func AddValues(cmd *cobra.Command) {
	for _, below := range cmd.Commands() {
		AddValues(below)
	}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if values := valuesOf(f); values != nil {
			if err := cmd.RegisterFlagCompletionFunc(f.Name, values); err != nil {
				panic(err) // a flag belongs to one command, and this is called once
			}
		}
	})
}

// valuesOf returns the function that completes a flag's value. It returns nil for file names, which shells complete by default.
func valuesOf(f *pflag.Flag) cobra.CompletionFunc {
	if values := f.Annotations[choices]; values != nil {
		return cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp)
	}
	switch name, _ := pflag.UnquoteUsage(f); name {
	case "FILE", "string", "strings", "stringArray":
		return nil
	case "DIR", "DIRECTORY":
		return cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs)
	}
	return cobra.NoFileCompletions
}
