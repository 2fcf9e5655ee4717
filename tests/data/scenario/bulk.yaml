name: bulk
cluster: {compose: ../../../compose/combined-3.yaml}
topics:
  big: {partitions: 8}
  small:
workloads:
  both: {produce: big, rate: 10/s, records: 100, value: {size: 1000B}}
  late: {produce: big, records: 100, late_after: 1s, keys: 5, value: {size: 1000B}}
  deaf: {produce: big, records: 100, acks: 0, value: {size: 1000B}}
  any: {produce: big, records: 100}
  none: {produce: big, records: 0, value: {size: 1000B}}
  never: {produce: big, records: 100, value: {size: 1000B}, phase: secnd}
  early: {produce: small, rate: 10/s, phase: second}
  reader: {consume: big}
  good: {produce: big, records: 100, value: {size: 1000B}, phase: second}
  joined: {produce: small, rate: 10/s, join_batches: true}
  sizeless: {produce: big, records: 100, value: {size: 1000B}, join_batches: true}
phases:
  - name: first
    until: {written: good, timeout: 1m}
  - name: second
    do:
      - burst: {workload: good, rate: 100/s, for: 1s}
      - repeat: {every: 10s, until: {healthy: 5s}, do: [{stop: minority}]}
    until: {written: goood}
    expect:
      - available: {workload: good, at_least: 99%}
      - outage: {workload: good, at_most: 1s}
      - throughput: {workload: good, at_least: 100000/s}
  - name: third
    until: {written: early}
