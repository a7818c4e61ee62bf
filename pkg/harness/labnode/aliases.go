package labnode

import (
	"context"

	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/launch/labnode"
	"whitewater/internal/system"
)

type Lab = labnode.Lab

func Build(ctx context.Context, path, out string) (*Lab, error) { return labnode.Build(ctx, path, out) }

func Cite(notes map[int]string, numbers []int) []string { return labnode.Cite(notes, numbers) }

func Notes() map[int]string { return labnode.Notes() }

func Part(word string) string { return labnode.Part(word) }

func Parts() []string { return labnode.Parts() }

func System(ctx context.Context, raft, out string) (*system.System, error) {
	return labnode.System(ctx, raft, out)
}
