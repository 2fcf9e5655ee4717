// writer NAME: writes one record at a time, to each partition in turn. It may retry for a minute, and wait five for a leader.
// A record that Kafka refuses for good is dropped. An error that outlasts the retries ends the program.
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

func main() {
	config := sarama.NewConfig()
	config.ClientID = os.Args[1]
	config.Version = sarama.V3_6_0_0
	config.Net.MaxOpenRequests = 1
	config.Net.DialTimeout = 5 * time.Second
	config.Metadata.Retry.Max = 600
	config.Metadata.Retry.Backoff = 500 * time.Millisecond
	config.Producer.Idempotent = true
	config.Producer.Partitioner = sarama.NewRoundRobinPartitioner
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Retry.Max = 30
	config.Producer.Retry.Backoff = 2 * time.Second

	producer, err := sarama.NewSyncProducer(strings.Split(os.Getenv("KCHAOS_BOOTSTRAP"), ","), config)
	if err != nil {
		log.Fatal("no producer: ", err)
	}
	for range time.Tick(300 * time.Millisecond) {
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: os.Args[1], Value: sarama.StringEncoder(rand.Text())})
		if err != nil && !errors.Is(err, sarama.ErrMessageSizeTooLarge) {
			log.Fatal("retries are used up: ", err)
		}
	}
}
