# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a leaseholder is cut off from the other nodes, both ways
description: >-
  Clients still reach it. It must stop serving before another node takes the lease over, and the others must take it over:
  the published bound for a cut leaseholder is 20 s of unavailability; ours, 15 s, leaves no room for waiting for the heal.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 10, rate: 30/s, read_percent: 50, keys: 200, timeout: 20s }

timeline:
  - at: 5s
    id: cut
    partition: { between: [[leaseholder(main.kv)], [others]] }
    for: 20s

horizon: 42s

compare: { clusters.east.version: ["24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [leader_changed, lease_acquired, lease_expired, heartbeat_failed]
  before: { kv.errors: 0 }
  during cut: { kv.unavailable: < 15s }
  within 10s of cut: { kv.errors: 0, kv.p95: < 2x before }
  as_written:
    within 10s of cut: { kv.p99: < 2x before }
