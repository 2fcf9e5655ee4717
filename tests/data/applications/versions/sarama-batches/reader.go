// reader NAME: for each record of `orders`, an idempotent producer sends two events in one call.
// Records that failed are sent again, and the order is marked afterwards.
// It logs "hangs" if a call has not returned after 30 s, and "returned" if it then does.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"
)

func sendOnce(producer sarama.SyncProducer, records []*sarama.ProducerMessage) error {
	alarm := time.AfterFunc(30*time.Second, func() { log.Print("a call hangs") })
	err := producer.SendMessages(records)
	if !alarm.Stop() {
		log.Print("the call returned")
	}
	return err
}

func send(producer sarama.SyncProducer, records ...*sarama.ProducerMessage) {
	for {
		var failures sarama.ProducerErrors
		if !errors.As(sendOnce(producer, records), &failures) {
			return
		}
		records = nil
		for _, failure := range failures {
			log.Print("sending again: ", failure.Err)
			failed := failure.Msg
			records = append(records, &sarama.ProducerMessage{Topic: failed.Topic, Key: failed.Key, Value: failed.Value})
		}
		time.Sleep(500 * time.Millisecond)
	}
}

func event(topic, order, what string) *sarama.ProducerMessage {
	return &sarama.ProducerMessage{Topic: topic, Key: sarama.StringEncoder(order), Value: sarama.StringEncoder(order + " " + what)}
}

type handler struct {
	producer sarama.SyncProducer
	topic    string
}

func (handler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (handler) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (h handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for record := range claim.Messages() {
		order := fmt.Sprint(record.Partition, "-", record.Offset)
		send(h.producer, event(h.topic, order, "placed"), event(h.topic, order, "paid"))
		session.MarkMessage(record, "")
	}
	return nil
}

func main() {
	name := os.Args[1]
	config := sarama.NewConfig()
	config.ClientID = name
	config.Version = sarama.V3_6_0_0
	config.Net.MaxOpenRequests = 1
	config.Net.DialTimeout = 5 * time.Second
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Consumer.Offsets.Initial = sarama.OffsetOldest

	servers := strings.Split(os.Getenv("KCHAOS_BOOTSTRAP"), ",")
	producer, err := sarama.NewSyncProducer(servers, config)
	for err != nil {
		log.Print("connecting again: ", err)
		time.Sleep(time.Second)
		producer, err = sarama.NewSyncProducer(servers, config)
	}
	for ; ; time.Sleep(time.Second) {
		group, err := sarama.NewConsumerGroup(servers, name, config)
		for err == nil {
			err = group.Consume(context.Background(), []string{"orders"}, handler{producer, name})
		}
		log.Print("joining again: ", err)
		if group != nil {
			group.Close()
		}
	}
}
