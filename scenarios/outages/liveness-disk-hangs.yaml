# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the disk under the liveness range hangs for good
description: >-
  The machine answers, its syncs never end. With epoch leases (24.1) nobody can renew a liveness record until the process
  ends itself after storage.max_sync_duration (20 s) and another node leads the range: all tables are dark for most of that
  time. With leader leases (25.2) nobody notices. Public reports: cockroachdb/cockroach#80713 (dark until the node was killed by
  hand), #133612 (27.9 s and 0.3 s).

clusters:
  east:
    nodes: 7
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: [n5, n6, n7], system.liveness: [n1, n2, n3, n4, n5] }

load:
  kv: { workload: kv, clients: 12, rate: 24/s, read_percent: 50, keys: 100, timeout: 35s }

timeline:
  - { at: 5s, id: stall, disk_stall: { node: leaseholder(system.liveness) }, for: 32s }

horizon: 45s

compare: { clusters.east.version: ["24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [disk_stopped]
  during stall with version=24.1: { kv.unavailable: at least 12s }
  overall with version=24.1: { kv.unavailable: < 27.9s }
  within 4s of stall: { kv.errors: 0 }
  as_written:
    during stall with version=25.2: { kv.unavailable: < 500ms }
