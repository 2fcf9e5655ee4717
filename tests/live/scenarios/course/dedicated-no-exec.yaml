# As no-exec.yaml, for one controller and three brokers.
x-node: &node
  command: [bash, -c, "/etc/kafka/docker/run; exit"]
  stop_grace_period: 10s
services:
  controller1: *node
  kafka1: *node
  kafka2: *node
  kafka3: *node
