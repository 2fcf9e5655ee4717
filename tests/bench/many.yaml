name: many
about: Nine nodes, 320 partitions and ten workloads, to see what a run of this size costs kchaos itself.
cluster:
  compose: ../../compose/dedicated-3c6b.yaml
topics:
  t0: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t1: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t2: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t3: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t4: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t5: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t6: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t7: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t8: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
  t9: {partitions: 32, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  w0: {produce: t0, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w1: {produce: t1, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w2: {produce: t2, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w3: {produce: t3, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w4: {produce: t4, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w5: {produce: t5, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w6: {produce: t6, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w7: {produce: t7, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w8: {produce: t8, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
  w9: {produce: t9, rate: 5/s, acks: all, value: {size: 256B}, config: {linger.ms: 50}}
phases:
  - name: steady
    for: 20s
  - name: one-broker-less
    settle: false
    for: 20s
    do:
      - kill: kafka2
  - name: again
    for: 20s
    do:
      - start: kafka2
expect:
  - lost: 0
