# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: ranges with one replica that change their nodes, for nightly swarms
description: >-
  Where a range has one replica, all who knew its place are wrong at once when it moves. Nodes join and leave, the holders of the meta
  and liveness ranges among them, while others die and are cut off.

clusters:
  east:
    nodes: 3
    spare_nodes: 2
    replication: 1
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }

timings: { replicate_queue_interval: 1s, raft_log_truncation_threshold: 4KiB }

load:
  kv: { workload: kv, clients: 4, model: closed, rate: 12/s, read_percent: 50, span_percent: 20, keys: 10, timeout: 4s }
  lists: { workload: append, clients: 3, model: closed, rate: 4/s, lists: 4, max_txn_length: 3, think: 5ms..50ms, timeout: 4s }

timeline:
  - { at: 500ms..5s, id: join, add_node: [n4, n5] }
  - { after: join, wait: 0s..2s, id: leaves, decommission: leaseholder(system.meta) }
  - { after: leaves, wait: 0s..2s, id: follows, decommission: leaseholder(main.kv) }
  - { at: 500ms..15s, id: drains, stop: leaseholder(system.liveness), for: 100ms..3s }
  - { every: 4s..10s, between: [1s, 16s], id: dies, kill: any_node, for: 100ms..4s }
  - { every: 4s..10s, between: [2s, 16s], id: dark, power_off: leaseholder(main.kv), for: 100ms..4s }
  - { every: 4s..10s, between: [3s, 16s], id: still, pause: leaseholder(system.liveness), for: 100ms..7s }
  - { every: 4s..10s, between: [4s, 16s], id: alone, isolate: any_node, for: 1s..7s }
  - { every: 4s..10s, between: [5s, 16s], id: deaf, one_way: { from: others, to: leaseholder(system.meta) }, for: 1s..7s }
  - { every: 4s..10s, between: [6s, 16s], id: held, hold_packets: { from: any_node }, for: 500ms..5s }
  - { at: 20s, id: calm, heal: {} }

warmup: 0s
horizon: 45s
budget: { safety_only: true }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, effective_settings, no_lost_writes(kv), linearizable(kv), span_counts(kv), serializable(lists), linearizable(lists)]
