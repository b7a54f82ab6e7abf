# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a leaseholder hears everybody, and nobody hears it
description: >-
  Packets from the leaseholder to the other nodes are lost, the way back stays open. Its liveness record runs out, because
  its heartbeats do not arrive; the others must not be kept from electing a leader by what it still hears.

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
    id: mute
    one_way: { from: leaseholder(main.kv), to: others }
    for: 20s

horizon: 42s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [leader_changed, lease_acquired, lease_expired, heartbeat_failed]
  before: { kv.errors: 0 }
  during mute: { kv.unavailable: < 15s }
  within 10s of mute: { kv.errors: 0, kv.p95: < 2x before }
  as_written:
    within 10s of mute: { kv.p99: < 2x before }
