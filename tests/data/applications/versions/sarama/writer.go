// writer NAME: an idempotent producer that may retry for a minute, and wait five for a leader.
// A record that Kafka refuses for good is sent again. An error that outlasts the retries ends the program.
package main

import (
	"crypto/rand"
	"errors"
	"log"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"
)

func wasRetried(err error) bool {
	var code sarama.KError
	return !errors.As(err, &code) || code == sarama.ErrNotLeaderForPartition || code == sarama.ErrNotEnoughReplicas
}

func send(producer sarama.SyncProducer, topic string, unique sarama.StringEncoder) {
	for {
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Key: unique, Value: unique})
		if err == nil {
			return
		}
		if wasRetried(err) {
			log.Fatal("retries are used up: ", err)
		}
		log.Print("sending again: ", err)
		time.Sleep(500 * time.Millisecond)
	}
}

func main() {
	name := os.Args[1]
	config := sarama.NewConfig()
	config.ClientID = name
	config.Version = sarama.V3_6_0_0
	config.Net.MaxOpenRequests = 1
	config.Net.DialTimeout = 5 * time.Second
	config.Metadata.Retry.Max = 600
	config.Metadata.Retry.Backoff = 500 * time.Millisecond
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Retry.Max = 30
	config.Producer.Retry.Backoff = 2 * time.Second

	servers := strings.Split(os.Getenv("KCHAOS_BOOTSTRAP"), ",")
	producer, err := sarama.NewSyncProducer(servers, config)
	for err != nil {
		log.Print("connecting again: ", err)
		time.Sleep(time.Second)
		producer, err = sarama.NewSyncProducer(servers, config)
	}
	for range time.Tick(100 * time.Millisecond) {
		send(producer, name, sarama.StringEncoder(rand.Text()))
	}
}
