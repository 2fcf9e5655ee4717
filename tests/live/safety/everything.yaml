name: everything
about: Every action there is, on top of each other; the torture tests run it on a cluster in memory.
cluster:
  compose: ../../../compose/dynamic-3.yaml
  hosts:
    a:
      engine: unix:///run/a.sock
      address: 192.0.2.1
      engine_stop: touch $KCHAOS_TORTURE.a
      engine_kill: touch $KCHAOS_TORTURE.a
      engine_start: rm -f $KCHAOS_TORTURE.a
    b:
      engine: unix:///run/b.sock
      address: 192.0.2.2
      engine_stop: touch $KCHAOS_TORTURE.b
      engine_kill: touch $KCHAOS_TORTURE.b
      engine_start: rm -f $KCHAOS_TORTURE.b
    c: {engine: "unix:///run/c.sock", address: 192.0.2.3}
topics:
  payments: {partitions: 3, replication: 3}
workloads:
  checkout: {produce: payments, rate: 100/s, acks: all}
  app: {program: sleep 600}
  ledger: {consume: payments, group: ledger, members: 2}
phases:
  - name: limits and cuts
    do:
      - fail-database: {service: "db, cache", for: 20ms}
      - pause: {node: node 2}
      - cpu: {node: node 1, limit: 0.5, for: 30ms}
      - cpu: {node: node 1, limit: 0.2, for: 20ms}
      - memory: {node: node 3, limit: 300MiB}
      - memory: {node: node 3, limit: 200MiB, for: 20ms, restart: true}
      - partition: {node: node 1, for: 40ms}
      - partition: {node: node 1, from: clients, listener: clients}
      - loss: {node: node 1, percent: 10%, from: node 2}
      - lose-responses: {node: node 1, for: 20ms}
      - rate: {node: "node 1, node 3", per_second: 100KiB}
      - delay: {node: node 1, time: 100ms, jitter: 10ms, for: 10ms}
      - reorder-packets: {node: node 3, percent: 5%, for: 20ms}
      - duplicate-packets: {node: node 3, percent: 5%}
      - corrupt-packets: {node: node 3, percent: 1%}
      - disconnect: {node: node 2}
    for: 1s
  - name: nodes come and go under them
    do:
      - stop: {node: node 1, timeout: 1s}
      - unpause: {node: node 2}
      - start: {node: node 1}
      - connect: {node: node 2}
      - disconnect: {node: "node 2, node 3", for: 20ms}
      - restart: {node: node 2, timeout: 1s}
      - kill: {node: node 3, for: 10ms}
      - power-cut: {node: node 1, unflushed: 100ms, for: 10ms}
      - crash-loop: {node: node 1, for: 30ms, down_for: 10ms}
      - rolling-restart: {node: brokers, wait: no}
      - wait: {for: 10ms}
      - note: half of the nodes were restarted
      - kill-engine: {node: hosts of node 2, timeout: 30s}
      - start-engine: {node: host b, timeout: 30s}
    for: 1s
  - name: disks and the cluster itself
    do:
      - fill-disk: {node: node 1, leave: 2MiB}
      - fill-disk: {node: node 1, leave: 1MiB, for: 20ms}
      - fail-log-dir: {node: node 2, holding: payments/0}
      - read-only: {node: node 2, timeout: 1s}
      - stop: {node: node 3, timeout: 1s}
      - corrupt: {node: node 3}
      - wipe-disk: {node: node 3}
      - quota: 1MiB
      - configure: {topic: payments, config: {min.insync.replicas: 2}}
      - configure: {topic: payments, config: {min.insync.replicas: 1}, for: 20ms}
      - move: {partition: payments/0, to: "node 3, node 1"}
      - elect: {type: preferred, topic: payments}
      - move: {partition: payments/0, to: "node 2, node 1", wait: false}
      - add-partitions: {topic: payments, to: 4}
      - remove-voter: node 3
      - add-voter: node 3
      - command: {run: touch $KCHAOS_TORTURE, undo: rm -f $KCHAOS_TORTURE}
      - command: {run: "true", on: node 1, undo: "true"}
      - maintenance: "true"
      - burst: {workload: checkout, rate: 10/s, for: 10ms}
      - stop-client: {workload: checkout, for: 10ms}
      - kill-client: {workload: ledger, member: 1, for: 10ms}
      - pause-client: {workload: ledger, member: 0}
      - slow-client: {workload: ledger, each_record: 50ms, for: 10ms}
      - start-client: ledger
      - restart-application
      - deploy
      - restart-application: {hang: 10ms}
      - refuse-writes: {topic: payments, for: 20ms}
      - scale-group: {workload: ledger, members: 3, for: 10ms}
    settle: false
    for: 1s
  - name: by themselves
    do:
      - repeat:
          every: 100ms
          times: 2
          do:
            - pause: {node: node 1}
            - unpause: {node: node 1}
      - stop-engine: {node: host a, timeout: 30s, for: 20ms}
      - heal: {}
      - slow-disk: {node: node 1, per_second: 1MiB}
      - slow-disk: {node: node 1, per_second: 100KiB, for: 20ms}
      - heal: {}
      - storm:
          for: 400ms
          every: 100ms
          at_once: 2
          of:
            - pause: {node: random 1}
            - kill: {node: random 1}
              weight: 2
            - disconnect: {node: random 1, for: 10ms}
    settle: false
    for: 1s
