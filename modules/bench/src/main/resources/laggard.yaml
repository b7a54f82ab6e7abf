# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a follower whose disk is slow, for planted bugs
description: >-
  A majority is quick, so no write waits for the slow follower. Every measure of latency says so.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 6, rate: 20/s, read_percent: 0, keys: 100 }

timeline:
  - { at: 2s, id: slow, slow_disk: { node: n3, sync: 150ms }, for: 4s }

# No point may hand the lease to the slow node: writes would wait for its disk then, and rightly.
buggify: none

warmup: 0s
horizon: 6s

expect:
  during slow:
    kv.mean: < 80ms
    kv.p50: < 80ms
    kv.p90: < 80ms
    kv.p95: < 80ms
    kv.p99: < 80ms
    kv.p999: < 80ms
    kv.max: < 80ms
    kv.service_p99: < 80ms
