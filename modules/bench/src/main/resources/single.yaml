# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a single node that gets company, for nightly swarms
description: >-
  A cluster of one node has nobody to hand anything to. It drains, restarts, dies and is upgraded, and two more nodes join.

clusters:
  east:
    nodes: 1
    spare_nodes: 2
    replication: 1
    version: "25.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

timings: { replicate_queue_interval: 1s, raft_log_truncation_threshold: 4KiB }

load:
  kv: { workload: kv, clients: 4, model: closed, rate: 12/s, read_percent: 50, span_percent: 20, keys: 10, timeout: 4s }
  lists: { workload: append, clients: 3, model: closed, rate: 4/s, lists: 4, max_txn_length: 3, think: 5ms..50ms, timeout: 4s }

timeline:
  - { at: 500ms..4s, id: newer, upgrade_binary: { node: n1, version: "25.2" } }
  - { after: newer, wait: 0s..6s, id: join, add_node: [n2, n3] }
  - { every: 4s..10s, between: [1s, 16s], id: drains, stop: n1, for: 100ms..3s }
  - { every: 4s..10s, between: [2s, 16s], id: dies, kill: n1, for: 100ms..4s }
  - { every: 4s..10s, between: [3s, 16s], id: torn, torn_tail: n1, for: 100ms..4s }
  - { every: 4s..10s, between: [3s, 16s], id: dark, power_off: n1, for: 100ms..2s }
  - { every: 4s..10s, between: [4s, 16s], id: still, pause: n1, for: 100ms..7s }
  - { every: 4s..10s, between: [5s, 16s], id: hangs, disk_stall: n1, for: 1s..7s }
  - { every: 4s..10s, between: [6s, 16s], id: full, disk_full: n1, for: 100ms..4s }
  - { every: 4s..10s, between: [7s, 16s], id: fails, crash_sql_server: { node: n1 } }
  - { at: 20s, id: calm, heal: {} }

warmup: 0s
horizon: 60s
budget: { safety_only: true }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, effective_settings, no_lost_writes(kv), linearizable(kv), span_counts(kv), serializable(lists), linearizable(lists)]
