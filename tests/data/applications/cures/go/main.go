// What the Go programs share; project.py describes them. NAME chooses one.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
	"time"
)

const session, heartbeat, commitInterval = 6 * time.Second, time.Second, 300 * time.Millisecond

var (
	name    = os.Getenv("NAME")
	brokers = strings.Split(os.Getenv("BROKERS"), ",")
	cured   = os.Getenv("CURED") == "1"
	ctx     = context.Background()
)

func failed(err error) bool {
	if err != nil {
		log.Print(err)
		time.Sleep(500 * time.Millisecond)
	}
	return err != nil
}

func insist[T any](attempt func() (T, error)) T {
	for {
		if result, err := attempt(); !failed(err) {
			return result
		}
	}
}

func work(value []byte, timestamp time.Time) {
	time.Sleep(time.Until(timestamp.Add(2 * time.Second)))
	stored, err := os.OpenFile("/stored/"+name, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		log.Fatal(err)
	}
	defer stored.Close()
	fmt.Fprintf(stored, "%s\n", value)
}

func serve(send func([]byte) error) {
	log.Fatal(http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		value, err := io.ReadAll(r.Body)
		if failed(err) || failed(send(value)) {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})))
}

func main() {
	map[string]func(){"sarama": withSarama, "franz-go": withFranzGo, "kafka-go": withKafkaGo}[name]()
}
