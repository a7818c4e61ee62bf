package completion

import "github.com/spf13/pflag"

// FlagHelp lists flags for --help, wrapped at a width. It shows a boolean flag as a shell completes it: --first, not --first[=true|false].
func FlagHelp(flags *pflag.FlagSet, width int) string {
	shown := pflag.NewFlagSet(flags.Name(), pflag.ContinueOnError)
	shown.SortFlags = flags.SortFlags
	flags.VisitAll(func(f *pflag.Flag) {
		copied := *f
		if f.Value.Type() == "bool" {
			copied.Value = plainValue{f.Value}
		}
		shown.AddFlag(&copied)
	})
	return shown.FlagUsagesWrapped(width)
}

// plainValue hides the method IsBoolFlag, which makes pflag print the two values.
type plainValue struct{ pflag.Value }
