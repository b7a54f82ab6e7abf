# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: many faults in little time, for planted bugs
description: >-
  A small cluster, few rows that everybody wants, and a fault every second or two: what a seed of faults/standard.yaml meets in a
  minute happens here within twelve seconds, for a third of its cost. 'biplane mutants' looks for most of its bugs with it.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 6, rate: 40/s, read_percent: 50, keys: 6, timeout: 8s }
  bank: { virtual_cluster: main, workload: bank, clients: 3, rate: 15/s, accounts: 5, max_transfer: 1000000, timeout: 8s }

timeline:
  - { every: 2s..5s, between: [1s, 11s], id: dies, kill: any_node, for: 100ms..5s }
  - { every: 2s..5s, between: [1s, 11s], id: powerless, power_off: any_node, for: 100ms..5s }
  - { every: 2s..5s, between: [1s, 11s], id: still, pause: any_node, for: 100ms..6s }
  - { every: 2s..5s, between: [1s, 11s], id: apart, partition: { between: [[any_node], [others]] }, for: 500ms..6s }
  - { every: 2s..5s, between: [1s, 11s], id: deaf, one_way: { from: any_node, to: others }, for: 500ms..6s }
  - { every: 2s..5s, between: [1s, 11s], id: hangs, disk_stall: any_node, for: 100ms..4s }
  - { every: 2s..5s, between: [1s, 11s], id: syncs, slow_disk: { node: any_node, sync: 40ms ± 20ms }, for: 1s..5s }
  - { every: 2s..5s, between: [1s, 11s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-200ms, -100ms, 100ms, 200ms] } }, for: 1s..4s }
  - { every: 1s..3s, between: [1s, 11s], id: moves, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3] } } }
  - { at: 12s, id: calm, heal: {} }
  # A cluster of which all nodes were down serves again within 15 s, and what was asked for until then has 8 s to come to its end.
  # A bound that one seed in a hundred breaks anyway would find any bug that changes the course of a run.
  - { at: 35s, id: settled, heal: {} }

warmup: 0s
horizon: 37s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), no_lost_writes(bank), bank_total(bank)]
  after settled: { kv.errors: 0, bank.errors: 0 }
