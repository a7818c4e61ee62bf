package main

import (
	"context"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/dbos-inc/dbos-transact-golang/dbos"
)

func main() {
	log.Fatal(serve())
}

func serve() error {
	ctx, err := dbos.NewContext(context.Background(), dbos.Config{DatabaseURL: os.Getenv("DATABASE_URL"), AppName: "jobs"})
	if err != nil {
		return err
	}
	dbos.RegisterWorkflow(ctx, job)
	queue, err := dbos.RegisterQueue(ctx, "jobs")
	if err != nil {
		return err
	}
	if err := dbos.Launch(ctx); err != nil {
		return err
	}
	http.HandleFunc("POST /jobs/{id}", func(w http.ResponseWriter, r *http.Request) {
		id := r.PathValue("id")
		if _, err := dbos.RunWorkflow(ctx, job, id, dbos.WithWorkflowID(id), dbos.WithQueue(queue)); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	return http.ListenAndServe(":3000", nil) // on a machine of the harness
}

// job is a workflow whose own code cannot fail.
func job(ctx dbos.Context, id string) (string, error) {
	return dbos.RunAsStep(ctx, func(context.Context) (string, error) {
		time.Sleep(100 * time.Millisecond)
		return id, nil
	})
}
