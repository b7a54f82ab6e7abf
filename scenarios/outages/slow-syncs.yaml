# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a disk that is slow and does not hang
description: >-
  Each sync of the leaseholder's disk takes 0.1, 0.8 or 3 s, and nobody ends itself over that. At 0.1 s writes are slower. At 0.8 s
  the node still renews what its leases hang on, so they stay where hardly anything is written. At 3 s it does not, and the
  leases go where disks work.
  Public reports: cockroachdb/cockroach#81100, #121942.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: [n3, n4, n5], system.liveness: [n1, n2, n3, n4, n5] }

load:
  kv: { workload: kv, clients: 16, rate: 24/s, read_percent: 50, keys: 200, timeout: 30s }

timeline:
  - { at: 5s, id: slow, slow_disk: { node: leaseholder(main.kv), sync: 100ms }, for: 25s }

# From 1 s on a leader lease may go: support lasts 3 s, is asked for each second, and the request may wait for two syncs.
compare:
  timeline.slow.slow_disk.sync: [100ms, 800ms, 3s]
  clusters.east.version: ["24.1", "25.2"]

horizon: 40s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during slow with sync=100ms: { kv.unavailable: < 500ms }
  during slow with sync=800ms: { kv.unavailable: "> 800ms" }
  during slow with sync=3s: { lease_acquired: at least 1 }
  within 5s of slow: { kv.errors: 0 }
  as_written:
    during slow with sync=100ms: { lease_acquired: 0, kv.write.p50: "> 10x before" }
    during slow with sync=800ms: { lease_acquired: 0 }
    during slow with sync=3s: { kv.write.unavailable: "> 2s", kv.unavailable: "> 900ms" }
