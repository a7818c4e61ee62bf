package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	databaseURL = "postgres://postgres@db:5432/postgres?sslmode=disable"
	pace        = 200 * time.Millisecond
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: bank migrate|retries|goes-on|drive|check")
	}
	err := runPart(context.Background(), os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
}

func runPart(ctx context.Context, part string) error {
	db, err := pgx.Connect(ctx, databaseURL)
	if err != nil {
		return err
	}
	defer db.Close(ctx)
	switch part {
	case "migrate":
		_, err = db.Exec(ctx, "CREATE TABLE payments (id serial, booked bool DEFAULT false); CREATE TABLE account AS SELECT 0 AS balance")
		return err
	case "drive":
		_, err = db.Exec(ctx, "INSERT INTO payments DEFAULT VALUES")
		time.Sleep(pace)
		return err
	case "check":
		return check(ctx, db)
	case "retries", "goes-on":
		return work(ctx, db, part == "retries")
	}
	return fmt.Errorf("there is no part %q", part)
}

// work never connects again, so it also shows that the connection survives an abort.
func work(ctx context.Context, db *pgx.Conn, retries bool) error {
	for last := 0; ; {
		var next int
		err := db.QueryRow(ctx, "SELECT id FROM payments WHERE id > $1 ORDER BY id LIMIT 1", last).Scan(&next)
		if errors.Is(err, pgx.ErrNoRows) {
			time.Sleep(pace)
			continue
		}
		if err != nil {
			return err
		}
		err = book(ctx, db, next)
		if err != nil {
			fmt.Println("the transaction failed:", err)
		}
		if err == nil || !retries {
			last = next
		}
	}
}

func book(ctx context.Context, db *pgx.Conn, id int) error {
	return pgx.BeginTxFunc(ctx, db, pgx.TxOptions{IsoLevel: pgx.Serializable}, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, "UPDATE payments SET booked = true WHERE id = $1", id)
		if err != nil {
			return err
		}
		_, err = tx.Exec(ctx, "UPDATE account SET balance = balance + $1", 1)
		return err
	})
}

func check(ctx context.Context, db *pgx.Conn) error {
	var payments, balance int
	err := db.QueryRow(ctx, "SELECT (SELECT count(*) FROM payments), balance FROM account").Scan(&payments, &balance)
	if err != nil {
		return err
	}
	if balance != payments {
		return fmt.Errorf("the balance is %d after %d payments", balance, payments)
	}
	return nil
}
