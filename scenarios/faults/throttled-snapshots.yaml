# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: snapshots are sent slowly
description: >-
  A node leaves while snapshots may take 1 MiB a second. The new copy of the table takes seconds instead of a moment; until then the old one
  counts, and clients notice nothing.

clusters:
  east:
    nodes: 3
    spare_nodes: 1
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

timings: { replicate_queue_interval: 1s }

load:
  kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 0, keys: 200, value_size: 64KiB }

timeline:
  - { at: 1s, id: new, add_node: n4 }
  - { at: 2s, id: slowly, set_setting: { setting: kv.snapshot_rebalance.max_rate, value: 1 MiB } }
  - { at: 6s, id: leave, decommission: n3, may_not_finish: true }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [snapshot_sent]
  during leave: { duration: at least 6s }
  overall: { kv.errors: 0, kv.max: < 1s }
