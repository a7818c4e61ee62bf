package shell

import (
	"slices"

	"github.com/spf13/pflag"
)

// Flags returns the flags that were given as words, except those with these names.
func Flags(flags *pflag.FlagSet, without ...string) (words []string) {
	flags.Visit(func(flag *pflag.Flag) {
		if slices.Contains(without, flag.Name) {
			return
		}
		values := []string{flag.Value.String()}
		if list, ok := flag.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		for _, value := range values {
			words = append(words, "--"+flag.Name+"="+value)
		}
	})
	return words
}
