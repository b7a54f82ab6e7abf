# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a node leaves the cluster for good
description: >-
  Each range gets a copy on another node before it gives up the one on n4; clients notice nothing. Leaseholders look after their ranges when they
  hear of it, and then once a minute by default, here once a second.

clusters:
  east:
    nodes: 4
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

timings: { replicate_queue_interval: 1s }

load:
  kv: { workload: kv, clients: 4, rate: 5/s, read_percent: 50, keys: 20 }

timeline:
  - { at: 1s, id: leave, decommission: n4 }

warmup: 0s
horizon: 8s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [replicas_changed, snapshot_sent]
  during leave: { duration: < 7s }
  overall: { kv.errors: 0, kv.max: < 1s }
