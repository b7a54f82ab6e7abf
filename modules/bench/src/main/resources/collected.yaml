# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: old versions that go after a second, for planted bugs
description: >-
  Transactions that take about as long as versions are kept, rows that come and go, and nodes that stand still amid a statement or lose their
  power amid a collection. 'biplane mutants' looks for bugs of the collection of old versions with it.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }

timings: { gc_ttl: 1s, raft_log_truncation_threshold: 4KiB }

load:
  lists: { virtual_cluster: main, workload: append, clients: 16, rate: 5/s, lists: 4, think: 0s..2s, timeout: 10s }
  rows: { virtual_cluster: main, workload: records, clients: 6, rate: 20/s, read_percent: 40, rows: 40, timeout: 10s }
  bank: { virtual_cluster: main, workload: bank, clients: 4, rate: 15/s, accounts: 8, max_transfer: 1000000, timeout: 10s }

timeline:
  - { every: 8s..12s, between: [2s, 14s], id: powerless, power_off: any_node, for: 100ms..1s }
  - { every: 4s..8s, between: [2s, 14s], id: still, pause: any_node, for: 1s..4s }
  - { every: 4s..8s, between: [2s, 14s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-200ms, 200ms] } }, for: 1s..4s }
  - { every: 2s..4s, between: [2s, 14s], id: moves, transfer_lease: { range: main.lists, to: { one_of: [n1, n2, n3] } } }
  - { at: 16s, id: calm, heal: {} }

warmup: 0s
horizon: 28s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, serializable(lists), linearizable(lists), rows_consistent(rows), bank_total(bank), no_lost_writes(bank)]
  sometimes: [garbage_collected]
