package main

import (
	"errors"
	"flag"
	"io"
	"log"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"sync"
)

func main() {
	listen, dir, durable := flag.String("listen", "", "address"), flag.String("dir", "", "folder of the data"), flag.Bool("sync", true, "sync writes")
	flag.Parse()
	if err := errors.Join(os.MkdirAll(*dir, 0o755), syncFile(filepath.Dir(*dir))); err != nil {
		log.Fatal(err)
	}
	var mu sync.Mutex
	log.Fatal(http.ListenAndServe(*listen, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		path := filepath.Join(*dir, "key"+url.PathEscape(r.URL.Path))
		var err error
		if r.Method == http.MethodPut {
			err = write(path, r.Body, *durable)
		} else if value, readErr := os.ReadFile(path); os.IsNotExist(readErr) {
			w.WriteHeader(http.StatusNotFound)
		} else if err = readErr; err == nil {
			w.Write(value)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})))
}

func write(path string, from io.Reader, durable bool) error {
	value, err := io.ReadAll(from)
	if err == nil {
		err = os.WriteFile(path+".new", value, 0o644)
	}
	if err == nil && durable {
		err = syncFile(path + ".new")
	}
	if err == nil {
		err = os.Rename(path+".new", path)
	}
	if err == nil && durable {
		err = syncFile(filepath.Dir(path))
	}
	return err
}

func syncFile(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close())
}
