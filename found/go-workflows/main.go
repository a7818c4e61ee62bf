package main

import (
	"context"
	"errors"
	"log"
	"net/http"
	"time"

	backend "github.com/cschleiden/go-workflows/backend/redis"
	"github.com/cschleiden/go-workflows/client"
	"github.com/cschleiden/go-workflows/worker"
	"github.com/cschleiden/go-workflows/workflow"
	"github.com/redis/go-redis/v9"
)

// patience is how long a request waits for its workflow.
const patience = 3 * time.Second

func main() {
	log.Fatal(serve())
}

func serve() error {
	store, err := backend.NewRedisBackend(redis.NewClient(&redis.Options{Addr: "db:6379"}))
	if err != nil {
		return err
	}
	runner := worker.New(store, nil)
	if err := errors.Join(runner.RegisterWorkflow(job), runner.RegisterActivity(work)); err != nil {
		return err
	}
	if err := runner.Start(context.Background()); err != nil {
		return err
	}
	workflows := client.New(store)
	http.HandleFunc("POST /jobs/{id}", func(w http.ResponseWriter, r *http.Request) {
		if err := run(r.Context(), workflows, r.PathValue("id")); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	return http.ListenAndServe(":3000", nil) // on a machine of the harness
}

func run(ctx context.Context, workflows *client.Client, id string) error {
	instance, err := workflows.CreateWorkflowInstance(ctx, client.WorkflowInstanceOptions{InstanceID: id}, job)
	if err != nil {
		return err
	}
	_, err = client.GetWorkflowResult[string](ctx, workflows, instance, patience)
	return err
}

// job is a workflow whose own code cannot fail.
func job(ctx workflow.Context) (string, error) {
	return workflow.ExecuteActivity[string](ctx, workflow.DefaultActivityOptions, work).Get(ctx)
}

func work(context.Context) (string, error) { return "done", nil }
