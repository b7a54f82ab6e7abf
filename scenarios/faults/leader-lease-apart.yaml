# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: leader and leaseholder kept apart
description: >-
  A lease is handed to a follower, and the link between it and the leader is cut before leadership can go after it; both
  still reach everybody else. An epoch lease (24.1) stays valid, since its holder's liveness heartbeats get through, but
  its holder can write nothing, and no election helps while the other follower hears the leader: the range accepts no
  write until the link is healed. From 25.2 on such a holder has an expiration lease until it leads, and cannot renew it:
  the leader takes the range back when it has run out.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 10, rate: 20/s, read_percent: 0, keys: 200, timeout: 5s }

timeline:
  # Both sides of the cut shall reach the liveness range.
  - { at: 5s, id: aside, transfer_lease: { range: system.liveness, to: n5 } }
  # With a long way between the two, the lease arrives well before leadership can.
  - at: 9s
    id: far
    slow_network: { from: leader(main.kv), to: follower(main.kv), extra: 400ms }
    for: 2500ms
  - at: 10s
    id: hand-over
    transfer_lease: { range: main.kv, to: follower(main.kv) }
  # By now the holder has switched to an epoch lease, at 24.1.
  - at: 11300ms
    id: cut
    partition: { between: [[leader(main.kv)], [leaseholder(main.kv)]] }
    for: 20s

horizon: 46s

compare: { clusters.east.version: ["24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_transferred, leader_changed]
  before far: { kv.errors: 0 }
  during cut with version=25.2: { kv.unavailable: < 12s }
  within 10s of cut: { kv.errors: 0, kv.p95: < 2x before }
  as_written:
    overall with version=24.1: { kv.unavailable: at least 18s }
    within 10s of cut: { kv.p99: < 2x before }
