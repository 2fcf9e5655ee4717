package main

import (
	"time"

	"github.com/segmentio/kafka-go"
)

func withKafkaGo() {
	writer := &kafka.Writer{Addr: kafka.TCP(brokers...), Topic: name, BatchTimeout: 10 * time.Millisecond,
		RequiredAcks: kafka.RequireOne, Async: true}
	if cured {
		writer.RequiredAcks = kafka.RequireAll
		writer.Async = false
	}
	go serve(func(value []byte) error { return writer.WriteMessages(ctx, kafka.Message{Value: value}) })
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: brokers, GroupID: name, Topic: name, MaxWait: time.Second,
		SessionTimeout: session, HeartbeatInterval: heartbeat, JoinGroupBackoff: time.Second, CommitInterval: commitInterval})
	for {
		if cured {
			m := insist(func() (kafka.Message, error) { return reader.FetchMessage(ctx) })
			work(m.Value, m.Time)
			failed(reader.CommitMessages(ctx, m))
		} else {
			m := insist(func() (kafka.Message, error) { return reader.ReadMessage(ctx) })
			go work(m.Value, m.Time)
		}
	}
}
