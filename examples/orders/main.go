package main

import (
	"context"
	"flag"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

func main() {
	bookTwice := flag.Bool("book-twice", false, "plant a bug: ignore the header Idempotency-Key")
	flag.Parse()
	var err error
	switch flag.Arg(0) {
	case "migrate":
		err = migrate()
	case "api":
		err = serve(*bookTwice)
	case "worker":
		work()
	default:
		log.Fatal("usage: orders [--book-twice] migrate|api|worker")
	}
	if err != nil {
		log.Fatal(err)
	}
}

// migrate can run again after it has failed halfway.
func migrate() error {
	if err := execute(time.Minute, `CREATE TABLE IF NOT EXISTS orders (cart text NOT NULL, key text UNIQUE, booked bool NOT NULL DEFAULT false)`); err != nil {
		return err
	}
	return execute(time.Minute, `CREATE TABLE IF NOT EXISTS bookings (cart text NOT NULL)`)
}

// serve takes orders. A client that gets no answer cannot know whether its order was taken, so it sends the same key again.
func serve(bookTwice bool) error {
	routes := http.NewServeMux()
	routes.HandleFunc("POST /orders/{cart}", func(w http.ResponseWriter, r *http.Request) {
		key := r.Header.Get("Idempotency-Key")
		if bookTwice {
			key = ""
		}
		const insert = `INSERT INTO orders (cart, key) VALUES ($1, nullif($2, '')) ON CONFLICT (key) DO NOTHING`
		if err := execute(patience, insert, []byte(r.PathValue("cart")), []byte(key)); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		w.WriteHeader(http.StatusAccepted)
	})
	address := os.Getenv("LISTEN")
	if address == "" {
		address = "127.0.0.1:8080"
	}
	return http.ListenAndServe(address, routes)
}

// work books orders for ever. It is one statement, so a crash cannot come between booking an order and marking it.
func work() {
	const book = `WITH taken AS (UPDATE orders SET booked = true WHERE NOT booked RETURNING cart) INSERT INTO bookings SELECT cart FROM taken`
	for range time.Tick(200 * time.Millisecond) {
		if err := execute(patience, book); err != nil {
			log.Print(err)
		}
	}
}

const patience = 3 * time.Second

// execute runs a statement on a connection of its own. A real service would keep a pool.
func execute(within time.Duration, statement string, args ...[]byte) error {
	ctx, cancel := context.WithTimeout(context.Background(), within)
	defer cancel()
	conn, err := pgconn.Connect(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	return conn.ExecParams(ctx, statement, args, nil, nil, nil).Read().Err
}
