# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: every kind of fault, for swarms of many seeds
description: >-
  A light load on five nodes, which die, lose power, stand still, are slow, are cut off whole or one way, and whose clocks and
  disks fail. 'biplane swarm' gives each seed a part of it. Service may suffer; no answer may be wrong, nothing acknowledged may be
  lost, and when the last fault is over everybody is served again. What a seed costs is measured with this file (docs/benchmarks.md).

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }

# Rare bugs depend on faults, not on the number of operations. One seed in ten has the heavy load.
load:
  kv:
    workload: kv
    clients: 8
    rate: { usually: 10/s, rarely: 60/s }
    keys: { usually: 8, rarely: 60 }
    read_percent: 50
    timeout: 20s
  bank:
    workload: bank
    clients: 4
    rate: { usually: 2/s, rarely: 15/s }
    accounts: { usually: 6, rarely: 20 }
    max_transfer: 1000000
    timeout: 20s
  lists:
    workload: append
    clients: 4
    rate: { usually: 2/s, rarely: 10/s }
    lists: { usually: 3, rarely: 8 }
    max_txn_length: 3
    think: 5ms..50ms
    timeout: 20s

timeline:
  - { every: 6s..15s, between: [1s, 28s], id: dies, kill: any_node, for: 200ms..8s }
  - { every: 8s..18s, between: [1s, 28s], id: powerless, power_off: any_node, for: 200ms..8s }
  - { every: 6s..15s, between: [1s, 28s], id: still, pause: any_node, for: 100ms..8s }
  - { every: 6s..15s, between: [1s, 28s], id: apart, partition: { between: [[any_node], [others]] }, for: 1s..8s }
  - { every: 6s..15s, between: [1s, 28s], id: deaf, one_way: { from: any_node, to: others }, for: 1s..8s }
  - { every: 8s..18s, between: [1s, 28s], id: alone, isolate: any_node, for: 1s..8s }
  - { every: 6s..15s, between: [1s, 28s], id: lossy, slow_network: { from: any_node, extra: 5ms ± 5ms, loss: 2% }, for: 1s..8s }
  - { every: 6s..15s, between: [1s, 28s], id: hangs, disk_stall: any_node, for: 100ms..5s }
  - { every: 6s..15s, between: [1s, 28s], id: syncs, slow_disk: { node: any_node, sync: 40ms ± 20ms }, for: 1s..8s }
  - { every: 6s..15s, between: [1s, 28s], id: busy, slow_cpu: { node: any_node, factor: 2..10 }, for: 1s..8s }
  - { every: 8s..18s, between: [1s, 28s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-2s, -150ms, 100ms, 450ms, 2s] } }, for: 1s..4s }
  - { every: 8s..18s, between: [1s, 28s], id: fails, crash_sql_server: { node: any_node } }
  - { every: 3s..8s, between: [1s, 28s], id: moves, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3, n4, n5] } } }
  - { at: 36s, id: calm, heal: {} }

horizon: 50s
# With the heavy load, transactions that are due just before the horizon can wait for a second.
grace: 5s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), no_lost_writes(bank), bank_total(bank), serializable(lists), linearizable(lists)]
  sometimes: [lease_acquired, leader_changed]
  within 12s of calm: { kv.errors: 0, bank.errors: 0, lists.errors: 0, kv.p99: < 250ms }
  # Faults may follow each other from 1 s to 36 s, and the cluster has twelve seconds after them.
  overall: { kv.unavailable: < 47s }
