name: faults-net
about: >-
  Every fault in a node's network that any kernel can do, one after the other. Each lasts until
  net.sh has looked at it and made the file that a command waits for, in the folder LOOKED.

cluster:
  compose: ../../../compose/combined-3.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  trickle: {produce: payments, rate: 20/s, acks: all}

phases:
  - name: deaf
    do:
      - partition: {node: node 1, from: node 2, direction: in}
      - command: {run: "until [ -e '${LOOKED}/deaf' ]; do sleep 0.1; done", timeout: 60s}
      - heal
    until: {nodes: up, timeout: 90s}

  - name: controller listener
    do:
      - partition: {node: node 2, from: node 3, listener: controller}
      - command: {run: "until [ -e '${LOOKED}/listener' ]; do sleep 0.1; done", timeout: 60s}
      - heal
    until: {nodes: up, timeout: 90s}

  - name: clients
    do:
      - partition: {node: node 1, from: clients, listener: clients}
      - command: {run: "until [ -e '${LOOKED}/clients' ]; do sleep 0.1; done", timeout: 60s}
      - heal
    until: {nodes: up, timeout: 90s}

  - name: two at once
    do:
      - loss: {node: node 2, from: node 1, percent: 30%}
      - rate: {node: node 2, per_second: 200KiB, direction: in, for: 10s}
      - command: {run: "until [ -e '${LOOKED}/two' ]; do sleep 0.1; done", timeout: 60s}
      - heal
    until: {nodes: up, timeout: 90s}

  - name: over a restart
    do:
      - partition: {node: node 1, from: node 2, direction: in}
      - command: {run: "until [ -e '${LOOKED}/before' ]; do sleep 0.1; done", timeout: 60s}
      - restart: {node: node 1, timeout: 1s}
      - command: {run: "until [ -e '${LOOKED}/after' ]; do sleep 0.1; done", timeout: 60s}
      - heal
    until: {nodes: up, timeout: 90s}

  - name: unplugged
    do:
      - disconnect: {node: node 3}
      - command: {run: "until [ -e '${LOOKED}/unplugged' ]; do sleep 0.1; done", timeout: 60s}
      - connect: {node: node 3}
    until: {isr: full, timeout: 90s}

expect:
  - unaccounted: 0
