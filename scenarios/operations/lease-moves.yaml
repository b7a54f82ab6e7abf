# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a lease moves every second, and the leader follows it
description: >-
  Every second the lease of one range is handed to a follower, and Raft leadership goes after it. Clients notice a
  redirect, no more.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }

load:
  kv: { workload: kv, clients: 16, rate: 100/s, read_percent: 50, keys: 200 }

timeline:
  - every: 1s
    between: [4s, 14s]
    id: move
    transfer_lease: { range: main.kv/1, to: follower(main.kv/1) }

horizon: 19s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_transferred, leader_changed, leader_stepped_down, redirected]
  overall: { kv.errors: 0, kv.unavailable: < 1s, kv.max: < 1s }
  as_written:
    # The first statements of clients alone have about ten.
    overall: { redirected: ">= 30" }
    after: { kv.p99: < 2x before }
