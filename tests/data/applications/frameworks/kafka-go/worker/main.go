// Stores each order as a file. With BUGS=1 ReadMessage commits it first, and a record that is no JSON is fatal.
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"
	"path/filepath"
	"time"

	"github.com/segmentio/kafka-go"
)

const broker = "localhost:28611"

// Longer than the second between two batches of the Writer, so that some order is always waiting.
const timeToCancel = 1500 * time.Millisecond

var bugs = os.Getenv("BUGS") == "1"

func store(m kafka.Message) {
	var order struct{ ID string }
	if err := json.Unmarshal(m.Value, &order); err != nil {
		if bugs {
			log.Fatal(err)
		}
		log.Print(err)
		return
	}
	time.Sleep(time.Until(m.Time.Add(timeToCancel)))
	if err := os.WriteFile(filepath.Join("stored", filepath.Base(order.ID)), m.Value, 0o644); err != nil {
		log.Fatal(err)
	}
}

func next(ctx context.Context, reader *kafka.Reader) error {
	if bugs {
		m, err := reader.ReadMessage(ctx)
		if m.Value != nil {
			go store(m)
		}
		return err
	}
	m, err := reader.FetchMessage(ctx)
	if err != nil {
		return err
	}
	store(m)
	return reader.CommitMessages(ctx, m)
}

// A Reader that joins before its topic exists never gets a partition. Asking for the topic creates it.
func awaitTopic(ctx context.Context) {
	for {
		partitions, err := kafka.LookupPartitions(ctx, "tcp", broker, "orders")
		if len(partitions) > 0 {
			return
		}
		log.Print(err)
		time.Sleep(time.Second)
	}
}

func main() {
	ctx := context.Background()
	awaitTopic(ctx)
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{broker}, GroupID: "worker", Topic: "orders"})
	for {
		if err := next(ctx, reader); err != nil {
			log.Print(err)
		}
	}
}
