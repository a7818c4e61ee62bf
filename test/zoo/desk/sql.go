package main

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

const schema = `CREATE TABLE booked (id text UNIQUE); CREATE TABLE jobs (id text); CREATE TABLE prices AS SELECT 3 AS price;
CREATE FUNCTION book(text) RETURNS void LANGUAGE sql AS 'INSERT INTO booked VALUES ($1) ON CONFLICT DO NOTHING'`

// serveSQL books in three ways that can be repeated. The statements before them change nothing.
func serveSQL() error {
	s := store{count: func(order string) (int, error) { return runSQL("SELECT id FROM booked WHERE id = ?", order) }}
	for _, text := range []string{
		"SELECT count(*) FROM prices",
		"BEGIN; DELETE FROM jobs; COMMIT",
		"BEGIN; INSERT INTO booked VALUES (?) ON CONFLICT DO NOTHING; COMMIT",
		"SELECT book(? || price) FROM prices",
		"WITH added AS (INSERT INTO booked VALUES (? || 'b') ON CONFLICT DO NOTHING) UPDATE jobs SET id = ''",
	} {
		s.steps = append(s.steps, retried(func(order string) error {
			_, err := runSQL(text, order)
			return err
		}))
	}
	if _, err := runSQL(schema, ""); err != nil {
		return err
	}
	return serve(s)
}

func runSQL(text, order string) (rows int, err error) {
	ctx := context.Background()
	db, err := pgconn.Connect(ctx, "postgres://postgres@db/postgres?sslmode=disable")
	if err != nil {
		return 0, err
	}
	defer db.Close(ctx)
	results, err := db.Exec(ctx, strings.ReplaceAll(text, "?", "'"+order+"'")).ReadAll()
	if err != nil {
		return 0, err
	}
	return len(results[0].Rows), nil
}
