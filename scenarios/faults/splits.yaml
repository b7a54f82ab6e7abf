# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: every kind of fault while ranges split
description: >-
  The faults of faults/standard, while table kv is split at random keys. Splits meet kills, power losses, partitions, clock jumps
  and lease moves. No answer may be wrong, no acknowledged write may be lost, and every new range must serve again.

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 8, rate: 60/s, read_percent: 50, keys: 60, timeout: 20s }
  bank: { virtual_cluster: main, workload: bank, clients: 4, rate: 15/s, accounts: 20, max_transfer: 1000000, timeout: 20s }
  lists: { virtual_cluster: main, workload: append, clients: 4, rate: 10/s, lists: 8, max_txn_length: 3, think: 5ms..50ms, timeout: 20s }

timeline:
  - { every: 6s..15s, between: [3s, 30s], id: dies, kill: any_node, for: 200ms..8s }
  - { every: 8s..18s, between: [3s, 30s], id: powerless, power_off: any_node, for: 200ms..8s }
  - { every: 6s..15s, between: [3s, 30s], id: still, pause: any_node, for: 100ms..8s }
  - { every: 6s..15s, between: [3s, 30s], id: apart, partition: { between: [[any_node], [others]] }, for: 1s..8s }
  - { every: 6s..15s, between: [3s, 30s], id: deaf, one_way: { from: any_node, to: others }, for: 1s..8s }
  - { every: 8s..18s, between: [3s, 30s], id: alone, isolate: any_node, for: 1s..8s }
  - { every: 6s..15s, between: [3s, 30s], id: lossy, slow_network: { from: any_node, extra: 5ms ± 5ms, loss: 2% }, for: 1s..8s }
  - { every: 6s..15s, between: [3s, 30s], id: hangs, disk_stall: any_node, for: 100ms..5s }
  - { every: 6s..15s, between: [3s, 30s], id: syncs, slow_disk: { node: any_node, sync: 40ms ± 20ms }, for: 1s..8s }
  - { every: 6s..15s, between: [3s, 30s], id: busy, slow_cpu: { node: any_node, factor: 2..10 }, for: 1s..8s }
  - { every: 8s..18s, between: [3s, 30s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-2s, -150ms, 100ms, 450ms, 2s] } }, for: 1s..4s }
  - { every: 8s..18s, between: [3s, 30s], id: fails, crash_sql_server: { node: any_node } }
  - { every: 3s..8s, between: [3s, 30s], id: moves, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3, n4, n5] } } }
  - { every: 1s..3s, between: [3s, 30s], id: splits, split: main.kv }
  - { at: 40s, id: calm, heal: {} }

horizon: 60s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), no_lost_writes(bank), bank_total(bank), serializable(lists), linearizable(lists)]
  sometimes: [lease_acquired, leader_changed, range_split]
  within 12s of calm: { kv.errors: 0, bank.errors: 0, lists.errors: 0, kv.p99: < 250ms }
  # Faults may follow each other from 3 s to 38 s, and the cluster has twelve seconds behind them.
  overall: { kv.unavailable: < 47s }
