package main

import (
	"time"

	"github.com/IBM/sarama"
)

type handler struct{}

func (handler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (handler) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for m := range claim.Messages() {
		if cured {
			work(m.Value, m.Timestamp)
		} else {
			go work(m.Value, m.Timestamp)
		}
		session.MarkMessage(m, "")
	}
	return nil
}

func saramaSender(client sarama.Client) func([]byte) error {
	message := func(value sarama.ByteEncoder) *sarama.ProducerMessage {
		return &sarama.ProducerMessage{Topic: name, Key: value, Value: value}
	}
	if cured {
		producer := insist(func() (sarama.SyncProducer, error) { return sarama.NewSyncProducerFromClient(client) })
		return func(value []byte) error {
			_, _, err := producer.SendMessage(message(value))
			return err
		}
	}
	producer := insist(func() (sarama.AsyncProducer, error) { return sarama.NewAsyncProducerFromClient(client) })
	return func(value []byte) error {
		producer.Input() <- message(value)
		return nil
	}
}

func withSarama() {
	c := sarama.NewConfig()
	c.Net.DialTimeout = 2 * time.Second
	c.Consumer.Group.Session.Timeout, c.Consumer.Group.Heartbeat.Interval = session, heartbeat
	c.Consumer.Offsets.Initial, c.Consumer.Offsets.AutoCommit.Interval = sarama.OffsetOldest, commitInterval
	c.Producer.Return.Errors = cured
	if cured {
		c.Producer.RequiredAcks = sarama.WaitForAll
		c.Producer.Idempotent = true
		c.Net.MaxOpenRequests = 1
		c.Producer.Return.Successes = true
	}
	go serve(saramaSender(insist(func() (sarama.Client, error) { return sarama.NewClient(brokers, c) })))
	group := insist(func() (sarama.ConsumerGroup, error) { return sarama.NewConsumerGroup(brokers, name, c) })
	for {
		failed(group.Consume(ctx, []string{name}, handler{}))
	}
}
