package main

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"whitewater/internal/base/shell"
	"whitewater/internal/command/jepsen"
	"whitewater/internal/launch"
)

// historyFlags are the flags of "check" for histories of other programs. They include all of elle-cli's.
type historyFlags struct {
	jepsen.Options
	set         *pflag.FlagSet
	total       int64
	independent bool
	json        bool
	out         string
	output      string
	plotFormat  string
}

func newHistoryFlags() *historyFlags {
	f := &historyFlags{set: pflag.NewFlagSet("", pflag.ContinueOnError)}
	f.set.StringVarP(&f.Model, "model", "m", "", "judge files in Jepsen's format by this model: "+strings.Join(jepsen.Models(), ", "))
	f.set.StringVarP(&f.Format, "format", "f", "", "with --model: edn or json (default: by the content)")
	f.set.StringVar(&f.Order, "order", "", "with --model: what orders the entries, file or time (default: file, unless the times contradict it)")
	f.set.BoolVar(&f.independent, "independent", false, "with --model: operations are on independent keys, or with =false they are not (default: by the content)")
	f.set.StringVar(&f.Initial, "initial-value", "", "with --model: the first value of a register or a counter (default: nil, or 0; for rw-register, by the reads)")
	f.set.StringSliceVarP(&f.ConsistencyModels, "consistency-models", "c", nil, "with --model: what transactions must obey (default strict-serializable)")
	f.set.StringSliceVarP(&f.Anomalies, "anomalies", "a", nil, "with --model: further anomalies that transactions must not show")
	f.set.BoolVar(&f.Linearizable, "linearizable", false, "with --model set-full: no read may be stale")
	f.set.UintVarP(&f.GroupSize, "group-size", "g", 0, "with --model long-fork: how many keys each read has (default: any number)")
	f.set.BoolVarP(&f.NegativeBalances, "allow-negative-balances", "n", false, "with --model bank: a balance may be below zero")
	f.set.Int64VarP(&f.total, "total-amount", "o", 0, "with --model bank: the sum of all balances (default: that of the first read)")
	f.set.StringVar(&f.out, "out", launch.DefaultOut, "with --model: folder for results; each call creates a subfolder")
	f.set.StringVarP(&f.out, "directory", "d", launch.DefaultOut, "the same as --out")
	f.set.BoolVar(&f.json, "json", false, "with --model: print a line of JSON for each file, and all else on standard error")
	f.set.BoolVarP(&f.json, "verbose", "v", false, "the same as --json")
	f.set.StringVar(&f.output, "output", "", "with --model: text, or json for the same as --json")

	const idle = "as for elle-cli; no effect: "
	f.set.UintP("cycle-search-timeout", "s", 0, idle+"the search for cycles always ends")
	f.set.StringVarP(&f.plotFormat, "plot-format", "p", "", idle+"the report draws the cycle")
	f.set.UintP("plot-timeout", "t", 0, idle+"the report draws the cycle")
	f.set.UintP("max-plot-bytes", "b", 0, idle+"the report draws the cycle")
	f.set.Uint("max-transfer", 0, idle+"only the reads of a bank are judged")
	return f
}

// given returns the flags that were set, as they would be typed.
func (f *historyFlags) given() (words []string) {
	f.set.VisitAll(func(flag *pflag.Flag) {
		if value := flag.Value.String(); flag.Changed {
			if list, ok := flag.Value.(pflag.SliceValue); ok {
				value = strings.Join(list.GetSlice(), ",")
			}
			words = append(words, "--"+flag.Name+"="+shell.Quote(value))
		}
	})
	return words
}

func isOutput(word string) bool { return word == "text" || word == "json" }

// files returns the arguments without the value of -v, which has none in some versions of elle-cli, and means --output in others.
func (f *historyFlags) files(args []string) []string {
	i := slices.IndexFunc(args, isOutput)
	if i < 0 || len(args) == 1 || !f.set.Changed("verbose") {
		return args
	}
	if info, err := os.Stat(args[i]); err == nil && !info.IsDir() {
		return args
	}
	f.output = args[i]
	return slices.Concat(args[:i], args[i+1:])
}

// complete sets the options that no flag sets directly, and returns an error if they cannot judge the files.
func (f *historyFlags) complete(cmd *cobra.Command, files []string) (err error) {
	if f.set.Changed("total-amount") {
		f.Total = &f.total
	}
	if f.set.Changed("independent") {
		f.Independent = &f.independent
	}
	if f.Limits, err = searchLimits(cmd); err != nil {
		return err
	}
	if f.output != "" && !isOutput(f.output) {
		return usage("--output %q: choose text or json", f.output)
	} else if f.output != "" {
		f.json = f.output == "json"
	}
	if f.plotFormat != "" && f.plotFormat != "png" && f.plotFormat != "svg" {
		return usage("--plot-format %q: choose png or svg", f.plotFormat)
	}
	if i := slices.Index(files, standardInput); i >= 0 && slices.Contains(files[i+1:], standardInput) {
		return usage("standard input can be read only once: remove the second -")
	}
	if err := f.Validate(); err != nil {
		return usage("%w", err)
	}
	return nil
}
