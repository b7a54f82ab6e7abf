# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: every kind of fault while ranges split
description: >-
  The faults of faults/standard, while every table is split at random keys and by size. Splits and commits over ranges meet kills, power losses, partitions,
  clock jumps and lease moves. No answer may be wrong, no acknowledged write may be lost, and every new range must serve again.

timings: { min_range_max_bytes: 3KiB }

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }
    zone_configs:
      main: { range_max_bytes: 3KiB }

# A client whose gateway loses power waits out its timeout, which has to end well before the last window.
load:
  kv: { virtual_cluster: main, workload: kv, clients: 4, rate: 15/s, read_percent: 50, keys: 60, timeout: 12s }
  bank: { virtual_cluster: main, workload: bank, clients: 4, rate: 10/s, accounts: 8, max_transfer: 1000000, timeout: 12s }
  lists: { virtual_cluster: main, workload: append, clients: 4, rate: 6/s, lists: 8, max_txn_length: 3, think: 5ms..50ms, timeout: 12s }
  records: { virtual_cluster: main, workload: records, clients: 3, rate: 6/s, rows: 10, timeout: 12s }
  # Long transactions on few rows, so that some always hold locks and others wait for them.
  crowd: { virtual_cluster: main, workload: append, model: closed, clients: 6, rate: 60/s, lists: 4, max_txn_length: 8, think: 20ms..40ms, timeout: 12s, until: 6s }

timeline:
  # Before the random faults: a deadlock, a staged transaction to recover, and in most seeds abandoned locks to push.
  - { every: 800ms, between: [0s, 1s], sql: { virtual_cluster: main, statement: UPDATE bank SET balance = balance WHERE id = (SELECT 7 FROM bank WHERE id = 0 FOR UPDATE) } }
  - { every: 800ms, between: [0s, 1s], sql: { virtual_cluster: main, statement: UPDATE bank SET balance = balance WHERE id = (SELECT 0 FROM bank WHERE id = 7 FOR UPDATE) } }
  - { at: 2200ms, id: staging, crash_sql_server: { node: gateway(staged) } }
  - { every: 500ms, between: [2800ms, 3900ms], id: abandoned, crash_sql_server: { node: all_nodes } }
  - { at: 1s, id: thirds, split: main.crowd }
  - { every: 6s..15s, between: [9s, 20s], id: dies, kill: any_node, for: 200ms..8s }
  - { every: 8s..18s, between: [9s, 20s], id: powerless, power_off: any_node, for: 200ms..8s }
  - { every: 6s..15s, between: [9s, 20s], id: still, pause: any_node, for: 100ms..8s }
  - { every: 6s..15s, between: [9s, 20s], id: apart, partition: { between: [[any_node], [others]] }, for: 1s..8s }
  - { every: 6s..15s, between: [9s, 20s], id: deaf, one_way: { from: any_node, to: others }, for: 1s..8s }
  - { every: 8s..18s, between: [9s, 20s], id: alone, isolate: any_node, for: 1s..8s }
  - { every: 6s..15s, between: [9s, 20s], id: lossy, slow_network: { from: any_node, extra: 5ms ± 5ms, loss: 2% }, for: 1s..8s }
  - { every: 6s..15s, between: [9s, 20s], id: hangs, disk_stall: any_node, for: 100ms..5s }
  - { every: 6s..15s, between: [9s, 20s], id: syncs, slow_disk: { node: any_node, sync: 40ms ± 20ms }, for: 1s..8s }
  - { every: 6s..15s, between: [9s, 20s], id: busy, slow_cpu: { node: any_node, factor: 2..10 }, for: 1s..8s }
  - { every: 8s..18s, between: [9s, 20s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-2s, -150ms, 100ms, 450ms, 2s] } }, for: 1s..4s }
  - { every: 8s..18s, between: [9s, 20s], id: fails, crash_sql_server: { node: any_node } }
  - { every: 3s..8s, between: [9s, 20s], id: moves, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3, n4, n5] } } }
  - { every: 2s..4s, between: [9s, 20s], id: splits, split: main.kv }
  - { every: 5s..12s, between: [10s, 20s], id: accounts, split: main.bank }
  - { every: 5s..12s, between: [11s, 20s], id: halves, split: main.lists }
  - { every: 5s..12s, between: [12s, 20s], id: parts, split: main.records }
  - { at: 28s, id: calm, heal: {} }

horizon: 43s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), no_lost_writes(bank), bank_total(bank), serializable(lists), linearizable(lists),
           rows_consistent(records), serializable(crowd)]
  sometimes: [lease_acquired, leader_changed, range_split, txn_pushed, txn_recovered, deadlock]
  within 12s of calm: { kv.errors: 0, bank.errors: 0, lists.errors: 0, records.errors: 0, kv.p99: < 250ms }
  # Faults may follow each other from 9 s to 28 s, and the cluster has twelve seconds behind them.
  overall: { kv.unavailable: < 31s }
