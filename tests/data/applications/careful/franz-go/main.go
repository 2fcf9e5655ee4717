// careful api|billing : the careful application with franz-go.
package main

import (
	"context"
	"encoding/json/v2"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"regexp"
	"strings"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/twmb/franz-go/pkg/kgo"
)

var validID = regexp.MustCompile(`^[ -~]{1,200}$`)

func idOf(order []byte) (id string, isOrder bool) {
	var parsed struct {
		ID string `json:"id"`
	}
	err := json.Unmarshal(order, &parsed)
	return parsed.ID, err == nil && validID.MatchString(parsed.ID)
}

// Idempotence and acks from all replicas are the defaults.
func newClient(options ...kgo.Opt) (*kgo.Client, error) {
	return kgo.NewClient(append(options,
		kgo.SeedBrokers(strings.Split(os.Getenv("BROKERS"), ",")...),
		kgo.AllowAutoTopicCreation(),
		kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelWarn, nil)))...)
}

func api(running context.Context) error {
	client, err := newClient()
	if err != nil {
		return err
	}
	defer client.Close()

	http.HandleFunc("POST /orders", func(response http.ResponseWriter, request *http.Request) {
		order, err := io.ReadAll(request.Body)
		id, isOrder := idOf(order)
		if err != nil || !isOrder {
			response.WriteHeader(http.StatusBadRequest)
			return
		}
		record := &kgo.Record{Topic: "orders", Key: []byte(id), Value: order}
		if err := client.ProduceSync(request.Context(), record).FirstErr(); err != nil {
			log.Print("order refused: ", err)
			response.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		response.WriteHeader(http.StatusCreated)
	})
	server := &http.Server{Addr: ":8080"}
	failure := make(chan error, 1)
	go func() { failure <- server.ListenAndServe() }()
	select {
	case err := <-failure:
		return err
	case <-running.Done():
		return server.Shutdown(context.Background())
	}
}

func handle(client *kgo.Client, database *pgxpool.Pool, record *kgo.Record) error {
	id, isOrder := idOf(record.Value)
	if !isOrder {
		letter := &kgo.Record{Topic: "orders.dlq", Key: record.Key, Value: record.Value}
		return client.ProduceSync(context.Background(), letter).FirstErr()
	}
	_, err := database.Exec(context.Background(), "insert into invoices values ($1) on conflict do nothing", id)
	if err != nil {
		database.Reset()
	}
	return err
}

// insist tries until it succeeds. False: the shutdown came first.
func insist(running context.Context, attempt func() error) bool {
	for err := attempt(); err != nil; err = attempt() {
		log.Print("trying the record again: ", err)
		select {
		case <-running.Done():
			return false
		case <-time.After(time.Second):
		}
	}
	return true
}

// billing blocks rebalances from a poll to its commit, as the manual recommends.
// The client recovers from errors of a poll by itself; only a closed one is fatal.
func billing(running context.Context) error {
	database, err := pgxpool.New(running, "")
	if err != nil {
		return err
	}
	defer database.Close()
	client, err := newClient(kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit(), kgo.BlockRebalanceOnPoll())
	if err != nil {
		return err
	}
	defer client.CloseAllowingRebalance()

	for running.Err() == nil {
		fetches := client.PollRecords(running, 100)
		if fetches.IsClientClosed() {
			return kgo.ErrClientClosed
		}
		if running.Err() == nil {
			fetches.EachError(func(_ string, _ int32, err error) { log.Print("poll: ", err) })
		}
		for record := range fetches.RecordsAll() {
			if !insist(running, func() error { return handle(client, database, record) }) {
				return nil
			}
		}
		if err := client.CommitUncommittedOffsets(context.Background()); err != nil {
			log.Print("not committed, so the records may come again: ", err)
		}
		client.AllowRebalance()
	}
	return nil
}

func main() {
	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	roles := map[string]func(context.Context) error{"api": api, "billing": billing}
	if err := roles[os.Args[1]](running); err != nil {
		log.Fatal("the client cannot go on: ", err)
	}
}
