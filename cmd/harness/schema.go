package main

import (
	"github.com/spf13/cobra"

	"whitewater/internal/base/shell"
	"whitewater/schemas"
)

func newSchemaCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "schema system|scenario",
		Short: "Print the JSON Schema with which editors complete system files or scenario files",
		Long: "Print the JSON Schema of system files or of scenario files. Save it, and begin your file with the line\n\n" +
			"  # yaml-language-server: $schema=system.schema.json",
		ValidArgs: []cobra.Completion{"system", "scenario"},
		RunE: command(func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 || cobra.OnlyValidArgs(cmd, args) != nil {
				return usage("name one kind of file: %s schema system, or %[1]s schema scenario", shell.Program())
			}
			text, err := schemas.Files.ReadFile(args[0] + ".schema.json")
			if err == nil {
				_, err = cmd.OutOrStdout().Write(text)
			}
			return err
		}).run,
	}
}
