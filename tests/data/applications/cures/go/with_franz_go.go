package main

import (
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func withFranzGo() {
	options := []kgo.Opt{kgo.SeedBrokers(brokers...), kgo.DefaultProduceTopic(name), kgo.ConsumeTopics(name),
		kgo.ConsumerGroup(name), kgo.SessionTimeout(session), kgo.HeartbeatInterval(heartbeat),
		kgo.DialTimeout(2 * time.Second), kgo.MetadataMinAge(time.Second), kgo.FetchMaxWait(time.Second)}
	if cured {
		options = append(options, kgo.RequiredAcks(kgo.AllISRAcks()), kgo.DisableAutoCommit())
	} else {
		options = append(options, kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite(),
			kgo.AutoCommitInterval(commitInterval))
	}
	client := insist(func() (*kgo.Client, error) { return kgo.NewClient(options...) })
	go serve(func(value []byte) error {
		if cured {
			return client.ProduceSync(ctx, kgo.KeySliceRecord(value, value)).FirstErr()
		}
		client.Produce(ctx, kgo.KeySliceRecord(value, value), nil)
		return nil
	})
	for {
		fetches := client.PollFetches(ctx)
		failed(fetches.Err())
		if cured {
			fetches.EachRecord(func(r *kgo.Record) { work(r.Value, r.Timestamp) })
			failed(client.CommitRecords(ctx, fetches.Records()...))
		} else {
			fetches.EachRecord(func(r *kgo.Record) { go work(r.Value, r.Timestamp) })
		}
	}
}
