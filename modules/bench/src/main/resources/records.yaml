# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: rows that come and go and tables that change, for planted bugs
description: >-
  Few rows that clients insert, update and delete, one table spread over ranges, one with a secondary index, and one that is
  replaced again and again, with a fault every second. 'biplane mutants' looks for bugs of deletes, indexes, scans and old plans with it.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }

# A node that was away gets a snapshot.
timings: { raft_log_truncation_threshold: 4KiB }

load:
  spread: { virtual_cluster: main, workload: records, clients: 6, rate: 30/s, read_percent: 50, rows: 8, secondary_index: false, timeout: 8s }
  indexed: { virtual_cluster: main, workload: records, clients: 6, rate: 30/s, read_percent: 50, rows: 6, timeout: 8s }
  changing: { virtual_cluster: main, workload: records, clients: 6, rate: 30/s, read_percent: 50, schema_change_percent: 4, rows: 6, timeout: 8s }

timeline:
  - { every: 2s..4s, between: [500ms, 5s], id: dies, kill: any_node, for: 100ms..1s }
  - { every: 1s..3s, between: [500ms, 5s], id: syncs, slow_disk: { node: any_node, sync: 40ms ± 20ms }, for: 1s..3s }
  - { every: 1s..3s, between: [500ms, 5s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-200ms, -100ms, 100ms, 200ms] } }, for: 1s..4s }
  - { every: 1s..2s, between: [500ms, 5s], id: moves, transfer_lease: { range: main.indexed, to: { one_of: [n1, n2, n3] } }, may_not_finish: true }
  - { at: 6s, id: calm, heal: {} }
  # What was asked for before has come to its end.
  - { at: 11s, id: settled, heal: {} }

warmup: 0s
horizon: 13s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, rows_consistent(spread), rows_consistent(indexed), rows_consistent(changing)]
  after settled: { spread.errors: 0, indexed.errors: 0, changing.errors: 0 }
