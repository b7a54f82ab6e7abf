# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: one actor is stuck
description: >-
  The liveness range's replica takes no message while its node is well, as when it waits for a lock that nobody gives back.
  Epoch leases run out with the records that nobody can renew; leader leases need no records.

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }

load:
  kv: { workload: kv, clients: 8, rate: 50/s, keys: 100, timeout: 30s }

compare: { clusters.east.version: ["24.1", "25.2"] }

timeline:
  - at: 3s
    id: stuck
    stall_actor: { node: leaseholder(system.liveness), actor: replica(system.liveness) }
    for: 14s

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during stuck with version=24.1: { kv.max: "> 3s" }
  during stuck with version=25.2: { kv.unavailable: < 1s }
  as_written:
    # Where records run out seconds apart, some range or other is served in between.
    during stuck with version=24.1: { kv.unavailable: "> 3s" }
