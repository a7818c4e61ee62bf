// Package completion lets bash, zsh and fish complete the commands and flags of a program when the user presses TAB.
//
// The scripts come from cobra. They are the same for every program: when TAB is pressed, they run the program with the hidden command
// __complete, and it lists what can follow. So a new flag needs no new script.
//
//	root.AddCommand(completion.NewCommand("harness")) // a program that uses cobra
//	completion.AddValues(root)
//
//	ok, err := completion.Run(args, tree, stdout, stderr) // one whose flags are a pflag.FlagSet
//
// What can follow a flag depends on the name of its value in the usage text (pflag.UnquoteUsage): files for FILE, directories for DIR and
// DIRECTORY, and nothing for numbers and times. [Choices] lists the values of other flags. [FlagHelp] lists the flags for --help.
package completion
