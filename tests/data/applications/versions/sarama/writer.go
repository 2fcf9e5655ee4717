// writer NAME: for each partition an idempotent producer that may retry for a minute, and wait five for a leader.
// So one of them writes to a broker that dies, while the others wait for it as a follower.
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

func send(producer sarama.SyncProducer, topic string, partition int32) {
	unique := sarama.StringEncoder(rand.Text())
	for {
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Partition: partition, Key: unique, Value: unique})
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

func connect(name string) sarama.Client {
	config := sarama.NewConfig()
	config.ClientID = name
	config.Version = sarama.V3_6_0_0
	config.Net.MaxOpenRequests = 1
	config.Net.DialTimeout = 5 * time.Second
	config.Metadata.Retry.Max = 600
	config.Metadata.Retry.Backoff = 500 * time.Millisecond
	config.Producer.Idempotent = true
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Retry.Max = 30
	config.Producer.Retry.Backoff = 2 * time.Second

	servers := strings.Split(os.Getenv("KCHAOS_BOOTSTRAP"), ",")
	client, err := sarama.NewClient(servers, config)
	for err != nil {
		log.Print("connecting again: ", err)
		time.Sleep(time.Second)
		client, err = sarama.NewClient(servers, config)
	}
	return client
}

func write(name string, partition int32) {
	client := connect(name)
	producer, err := sarama.NewSyncProducerFromClient(client)
	for err != nil {
		log.Print("asking again for a producer id: ", err)
		time.Sleep(time.Second)
		producer, err = sarama.NewSyncProducerFromClient(client)
	}
	for range time.Tick(300 * time.Millisecond) {
		send(producer, name, partition)
	}
}

func main() {
	name := os.Args[1]
	client := connect(name)
	partitions, err := client.Partitions(name)
	if err != nil {
		log.Fatal("no partitions: ", err)
	}
	client.Close()
	for _, partition := range partitions {
		go write(name, partition)
	}
	select {}
}
