# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: an administrator's work amid faults that are aimed, for nightly swarms
description: >-
  What other files do one at a time meets here: a node joins and one leaves, binaries get leader leases, leases are handed round, a node
  drains and settings change, while leaders and leaseholders die, stand still and are cut off. A swarm gives each seed a part of it.

clusters:
  east:
    nodes: 5
    spare_nodes: 1
    version: "25.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }
      second: { ranges: 1 }

timings: { replicate_queue_interval: 1s, raft_log_truncation_threshold: 4KiB, gc_ttl: 3s }

load:
  kv: { workload: kv, clients: 4, model: closed, rate: 15/s, read_percent: 50, span_percent: 5, keys: 10, timeout: 5s }
  indexed: { workload: records, clients: 3, model: closed, rate: 6/s, read_percent: 40, rows: 6, timeout: 5s }
  lists: { virtual_cluster: second, workload: append, clients: 3, model: closed, rate: 4/s, lists: 4, max_txn_length: 3, think: 5ms..50ms, timeout: 5s }

timeline:
  - { at: 100ms, id: newer-1, restart: { node: n1, version: "25.2" } }
  - { at: 100ms, id: newer-2, restart: { node: n2, version: "25.2" } }
  - { at: 100ms, id: newer-3, restart: { node: n3, version: "25.2" } }
  - { at: 100ms, id: newer-4, restart: { node: n4, version: "25.2" } }
  - { at: 100ms, id: newer-5, restart: { node: n5, version: "25.2" } }
  - { every: 2s..6s, between: [8s, 26s], id: final, finalize: { virtual_cluster: system, version: "25.2" } }
  - { when: finalized(system), wait: 0s..3s, id: joins, add_node: n6 }
  - { after: joins, wait: 0s..2s, id: leaves, decommission: leaseholder(main.kv) }
  - { at: 7s..20s, id: drains, stop: leader(main.kv), for: 100ms..3s }
  - { every: 300ms..2s, between: [7s, 26s], id: moves, transfer_lease: { range: main.kv, to: follower(main.kv) } }
  - { every: 4s..9s, between: [9s, 26s], id: "off", set_setting: { setting: kv.raft.leader_fortification.fraction_enabled, value: "0" } }
  - { every: 4s..9s, between: [9s, 26s], id: "on", set_setting: { setting: kv.raft.leader_fortification.fraction_enabled, value: "1" } }
  - { every: 3s..8s, between: [7s, 26s], id: for-all, sql: "ALTER VIRTUAL CLUSTER ALL SET CLUSTER SETTING sql.defaults.idle_in_session_timeout = '600s'" }
  - { every: 6s..14s, between: [7s, 26s], id: dies, kill: leaseholder(main.kv), for: 100ms..4s }
  - { every: 6s..14s, between: [7s, 26s], id: dark, power_off: leaseholder(system.liveness), for: 100ms..4s }
  - { every: 6s..14s, between: [7s, 26s], id: still, pause: leader(main.kv), for: 100ms..7s }
  - { every: 6s..14s, between: [7s, 26s], id: deaf, one_way: { from: others, to: leaseholder(main.kv) }, for: 1s..8s }
  - { every: 6s..14s, between: [7s, 26s], id: held, hold_packets: { from: leader(main.kv) }, for: 500ms..7s }
  - { every: 6s..14s, between: [7s, 26s], id: hangs, disk_stall: leader(main.kv), for: 1s..5s }
  - { at: 30s, id: calm, heal: {} }

warmup: 0s
horizon: 55s
budget: { safety_only: true }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, effective_settings, no_lost_writes(kv), linearizable(kv), span_counts(kv), rows_consistent(indexed), serializable(lists), linearizable(lists)]
