# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: nodes that change their addresses, for nightly swarms
description: >-
  Two nodes are put into other machines and one loses its disk, while requests, proxied requests and parts of queries are on their way to them.

clusters:
  east:
    nodes: 4
    spare_nodes: 2
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }

timings: { replicate_queue_interval: 1s, raft_log_truncation_threshold: 4KiB }

load:
  kv: { workload: kv, clients: 4, model: closed, rate: 12/s, read_percent: 50, span_percent: 20, keys: 10, timeout: 4s }
  lists: { workload: append, clients: 3, model: closed, rate: 4/s, lists: 4, max_txn_length: 3, think: 5ms..50ms, timeout: 4s }

timeline:
  - { at: 500ms..7s, id: moves, move_node: { node: leaseholder(main.kv), to: n5 } }
  - { at: 7s..14s, id: follows, move_node: { node: leaseholder(system.meta), to: n6 } }
  - { at: 500ms..14s, id: wiped, wipe: follower(main.kv), for: 1s..5s }
  - { every: 500ms..3s, between: [500ms, 15s], id: handed, transfer_lease: { range: main.kv, to: follower(main.kv) } }
  - { every: 4s..10s, between: [1s, 16s], id: dark, power_off: any_node, for: 100ms..4s }
  - { every: 4s..10s, between: [2s, 16s], id: still, pause: leaseholder(main.kv), for: 100ms..7s }
  - { every: 4s..10s, between: [3s, 16s], id: apart, partition: { between: [["gateway(kv-1)"], ["leaseholder(main.kv)"]] }, for: 1s..8s }
  - { every: 4s..10s, between: [4s, 16s], id: deaf, one_way: { from: leaseholder(main.kv), to: others }, for: 1s..8s }
  - { every: 4s..10s, between: [5s, 16s], id: held, hold_packets: { from: any_node }, for: 500ms..5s }
  - { every: 4s..10s, between: [6s, 16s], id: hangs, disk_stall: leaseholder(main.kv), for: 1s..5s }
  - { at: 20s, id: calm, heal: {} }

warmup: 0s
horizon: 45s
budget: { safety_only: true }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, effective_settings, no_lost_writes(kv), linearizable(kv), span_counts(kv), serializable(lists), linearizable(lists)]
