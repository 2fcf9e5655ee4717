# Three brokers carry the load within their bandwidth, and two do not.
name: near-limit
cluster: {compose: ../../../../compose/combined-3.yaml}
topics: {t: {partitions: 6}}
workloads:
  p: {produce: t, rate: 20/s, value: {size: 16KiB}, late_after: 1s}
  c1: {consume: t}
  c2: {consume: t}
  c3: {consume: t}
  c4: {consume: t}
  c5: {consume: t}
  c6: {consume: t}
phases:
  - {name: limited, do: [rate: {node: brokers, per_second: 960KiB, direction: out}], for: 3s}
  - {name: one stops, settle: false, do: [stop: broker-and-voter], for: 20s}
expect: [available: {workload: p, at_least: 80%}]
