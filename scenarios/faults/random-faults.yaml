# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: faults drawn from the seed, one after the other and together
description: >-
  Machines die, lose power, stand still, are cut off, have disks that hang and clocks that jump, also beyond max_offset, so that they end themselves, leases are handed round; when, where and
  for how long is drawn from the seed. Another --seed is another outage: a suite runs as many as it has time for. Service may suffer;
  no answer may be wrong, nothing acknowledged may be lost, and when the last fault is over everybody is served again.

clusters:
  east:
    nodes: 5
    virtual_clusters:
      main: { ranges: 3 }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 8, rate: 15/s, read_percent: 50, keys: 12, timeout: 20s }
  bank: { virtual_cluster: main, workload: bank, clients: 4, rate: 3/s, accounts: 6, timeout: 20s }

timeline:
  - { every: 4s..9s, between: [4s, 24s], id: dies, kill: any_node, for: 200ms..8s }
  - { every: 6s..15s, between: [4s, 24s], id: powerless, power_off: any_node, for: 200ms..8s }
  - { every: 4s..10s, between: [4s, 24s], id: still, pause: any_node, for: 100ms..8s }
  - { every: 4s..10s, between: [4s, 24s], id: apart, partition: { between: [[any_node], [others]] }, for: 1s..12s }
  - { every: 4s..10s, between: [4s, 24s], id: hangs, disk_stall: any_node, for: 100ms..5s }
  - { every: 5s..12s, between: [4s, 24s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-2s, -700ms, -150ms, 100ms, 150ms, 450ms, 2s] } }, for: 1s..4s }
  - { every: 2s..6s, between: [4s, 24s], id: moves, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3, n4, n5] } } }
  - { at: 32s, id: calm, heal: {} }

horizon: 52s

compare: { clusters.east.version: ["24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), bank_total(bank)]
  sometimes: [lease_acquired, leader_changed]
  within 15s of calm: { kv.errors: 0, bank.errors: 0, kv.p99: < 100ms }
  overall: { kv.unavailable: < 40s }
