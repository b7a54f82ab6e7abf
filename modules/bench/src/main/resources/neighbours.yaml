# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: two clusters in one simulation, for nightly swarms
description: >-
  Both have a node n1, a range 1 and a virtual cluster main. Whatever is kept by those names alone is mixed up when both have faults.

clusters:
  east: { nodes: 3, spare_nodes: 1, version: "24.3", storage: heap, virtual_clusters: { main: { ranges: 2 } } }
  west: { nodes: 3, version: "25.2", storage: heap, virtual_clusters: { main: { ranges: 1 } } }

timings: { replicate_queue_interval: 1s, raft_log_truncation_threshold: 4KiB }

load:
  kv: { cluster: east, workload: kv, clients: 4, model: closed, rate: 12/s, read_percent: 50, span_percent: 20, keys: 10, timeout: 4s }
  lists: { cluster: west, workload: append, clients: 3, model: closed, rate: 4/s, lists: 4, max_txn_length: 3, think: 5ms..50ms, timeout: 4s }

timeline:
  - { at: 500ms..6s, id: joins, add_node: east.n4 }
  - { after: joins, wait: 0s..2s, id: leaves, decommission: { node: leaseholder(east.main.kv), checks: skip } }
  - { at: 500ms..15s, id: drains, stop: west.any_node, for: 100ms..3s }
  - { every: 4s..10s, between: [1s, 16s], id: dies, kill: east.any_node, for: 100ms..4s }
  - { every: 4s..10s, between: [2s, 16s], id: dark, power_off: west.any_node, for: 100ms..4s }
  - { every: 4s..10s, between: [3s, 16s], id: still, pause: leaseholder(west.system.liveness), for: 100ms..7s }
  - { every: 4s..10s, between: [4s, 16s], id: alone, isolate: leaseholder(east.main.kv), for: 1s..7s }
  - { every: 4s..10s, between: [5s, 16s], id: deaf, one_way: { from: west.others, to: west.any_node }, for: 1s..7s }
  - { every: 4s..10s, between: [6s, 16s], id: hangs, disk_stall: east.any_node, for: 1s..5s }
  - { every: 4s..10s, between: [7s, 16s], id: jumps, clock_jump: { node: west.any_node, by: { one_of: [-2s, 150ms, 2s] } }, for: 1s..4s }
  - { every: 4s..10s, between: [8s, 16s], id: fails, crash_sql_server: { node: east.any_node, virtual_cluster: east.main } }
  - { at: 20s, id: calm, heal: {} }

warmup: 0s
horizon: 45s
budget: { safety_only: true }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, effective_settings, no_lost_writes(kv), linearizable(kv), span_counts(kv), serializable(lists), linearizable(lists)]
