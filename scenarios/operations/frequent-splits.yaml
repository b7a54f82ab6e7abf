# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: splits every 200 ms under kills and lease moves
description: >-
  A table is split five times a second while leases move, and two nodes are killed in the middle of a split. A node that
  restarts has missed several splits, and creates the new replicas as it catches up. No acknowledged write is lost.

clusters:
  east:
    nodes: 3
    storage: heap

load:
  kv: { workload: kv, clients: 6, rate: 40/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { every: 200ms, between: [1s, 12s], id: splits, split: main.kv }
  - { every: 900ms, between: [2s, 10s], id: moves, transfer_lease: { range: main.kv, to: follower(main.kv) } }
  - { at: 3410ms, kill: follower(main.kv), for: 200ms }
  - { at: 11410ms, kill: leaseholder(main.kv), for: 200ms }

horizon: 24s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [range_split, lease_transferred]
  overall: { kv.unavailable: < 12s }
  as_written:
    overall: { range_split: ">= 30" }
