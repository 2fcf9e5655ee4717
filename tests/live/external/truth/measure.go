package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Their names differ in the last digit, so each has its own partition of the offsets topic.
const groups = 6

// A probe keeps the longest time between two successes of an attempt.
type probe struct {
	name  string
	every time.Duration
	try   attempt

	mutex   sync.Mutex
	last    time.Time
	longest time.Duration
}

func (p *probe) endGap() time.Duration {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.longest, p.last = max(p.longest, time.Since(p.last)), time.Now()
	return p.longest
}

func (p *probe) run() {
	for range time.Tick(p.every) {
		if within(2*time.Second, p.try) == nil {
			p.endGap()
		}
	}
}

// Each partition has its own client, so that it never waits behind another.
func writes(p kadm.PartitionDetail, security kgo.Opt) *probe {
	client := connect(security, kgo.RequiredAcks(kgo.AllISRAcks()), kgo.DisableIdempotentWrite(),
		kgo.ProducerLinger(0), kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.MetadataMaxAge(time.Second))
	return &probe{name: fmt.Sprintf("writes %s-%d", p.Topic, p.Partition), every: pause, try: func(ctx context.Context) error {
		return client.ProduceSync(ctx, &kgo.Record{Topic: p.Topic, Partition: p.Partition, Value: []byte("truth")}).FirstErr()
	}}
}

func commits(group, topic string, security kgo.Opt) *probe {
	admin := kadm.NewClient(connect(security))
	var offsets kadm.Offsets
	offsets.AddOffset(topic, 0, 0, -1)
	return &probe{name: "commits " + group, every: 2 * pause, try: func(ctx context.Context) error {
		return admin.CommitAllOffsets(ctx, group, offsets)
	}}
}

func connections(name string, security kgo.Opt, toEachBroker bool) *probe {
	return &probe{name: name, every: 3 * pause, try: func(ctx context.Context) error {
		client := connect(security)
		defer client.Close()
		metadata, err := kadm.NewClient(client).BrokerMetadata(ctx)
		if toEachBroker {
			for _, broker := range metadata.Brokers {
				_, failure := client.Broker(int(broker.NodeID)).Request(ctx, &kmsg.MetadataRequest{Topics: []kmsg.MetadataRequestTopic{}})
				err = errors.Join(err, failure)
			}
		}
		return err
	}}
}

func trust(files []string) kgo.Opt {
	if len(files) == 0 {
		return kgo.DialTLSConfig(nil)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(must(os.ReadFile(files[0])))
	return kgo.DialTLSConfig(&tls.Config{RootCAs: roots})
}

func allProbes(topics kadm.TopicDetails, security kgo.Opt) []*probe {
	topics.FilterInternal()
	probes := []*probe{connections("bootstrap any", security, false), connections("brokers all", security, true)}
	topics.EachPartition(func(p kadm.PartitionDetail) {
		if !strings.HasPrefix(p.Topic, "canary") {
			probes = append(probes, writes(p, security))
		}
	})
	for i := range groups {
		probes = append(probes, commits(fmt.Sprint("group-", i), topics.Names()[0], security))
	}
	return probes
}

// measure prints lines of KIND SUBJECT SECONDS. It leaves topics named canary* to kchaos.
func measure(args []string) {
	security := trust(args[1:])
	admin := kadm.NewClient(connect(security))
	probes := allProbes(describe(admin), security)
	for _, p := range probes {
		await(p.try)
	}
	for _, p := range probes {
		p.last = time.Now()
		go p.run()
	}
	end := make(chan os.Signal, 1)
	signal.Notify(end, syscall.SIGTERM)
	check(os.WriteFile(args[0], []byte("ready\n"), 0o644))
	<-end
	for _, p := range probes {
		fmt.Printf("%s %.1f\n", p.name, p.endGap().Seconds())
	}
	fmt.Println("creation topic", creation(security))
}

// creation tells whether a new client can create a topic.
func creation(security kgo.Opt) string {
	err := within(3*time.Second, func(ctx context.Context) error {
		_, err := kadm.NewClient(connect(security)).CreateTopic(ctx, 1, 1, nil, fmt.Sprint("new-", os.Getpid()))
		return err
	})
	if err != nil {
		return "failed"
	}
	return "succeeded"
}
