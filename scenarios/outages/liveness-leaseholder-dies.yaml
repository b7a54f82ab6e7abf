# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the liveness range's leaseholder dies, and tables elsewhere go dark
description: >-
  The table has no replica on the node that dies. With epoch leases (24.1) its leaseholder must renew its liveness record,
  which nobody can while the liveness range has no leaseholder: whether the table goes dark, and for how long, hangs on how
  old its record is. Leader leases (25.2) do not need the range. Public reports: cockroachdb/cockroach#41162, #93039; measured
  there (#133612): up to 8.1 s with epoch leases, 0.3 s with leader leases.

clusters:
  east:
    nodes: 7
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: [n5, n6, n7], system.liveness: [n1, n2, n3, n4, n5] }

load:
  kv: { workload: kv, clients: 12, rate: 24/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { at: 8s, id: crash, kill: { node: leaseholder(system.liveness) }, for: 15s }

horizon: 30s

compare: { clusters.east.version: ["24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during crash with version=24.1: { kv.unavailable: < 8.1s }
  during crash with version=25.2: { kv.unavailable: < 500ms }
  within 4s of crash: { kv.errors: 0 }
  as_written:
    during crash with version=24.1: { heartbeat_failed: at least 1, kv.unavailable: "> 100ms" }
