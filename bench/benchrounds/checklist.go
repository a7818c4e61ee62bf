package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
)

func measureChecklist(ctx context.Context, c command) ([]figure, error) {
	var peak uint64
	e, err := c.run(ctx, []string{"--dir=" + c.path("list")}, func(time.Duration) bool {
		peak = max(peak, memoryOf(c.harness))
		return true
	})
	if err != nil {
		return nil, err
	}
	folder, err := campaignfolder.Open(c.path("list"))
	if err != nil {
		return nil, err
	}
	list, err := folder.Checklist()
	if list == nil {
		return nil, errors.Join(errors.New("the command has made no list"), err)
	}
	return append(figuresOf(list, e), figure{"the harness's memory for it", fmt.Sprintf("%d MiB", peak>>20)}), err
}

func figuresOf(list *campaignfolder.Checklist, e ended) []figure {
	whole := verdictAfter(e)
	if list.Pass > 0 {
		whole += fmt.Sprintf(", the time of %.0f passes of the suite", e.took.Seconds()/list.Pass)
	}
	open := list.Count(listed.Unjudged) + list.Unfinished()
	return []figure{
		{"the whole checklist", whole},
		{"its faults without a verdict", fmt.Sprintf("%d of %d, %.0f %%", open, list.Size(), 100*float64(open)/float64(max(1, list.Size())))},
	}
}
