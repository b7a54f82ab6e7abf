# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a node flaps
description: >-
  A node dies, comes back, and dies again. Its leases went to the others the first time; half a minute after it came back,
  when it is no longer suspect, they return one by one, so that the second death hurts as the first did.
  Public reports: cockroachdb/cockroach#63999, yugabyte/yugabyte-db#17510.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 40 }

load:
  kv: { workload: kv, clients: 16, rate: 24/s, read_percent: 50, keys: 400, timeout: 30s }

timeline:
  - { at: 3s, id: first, kill: n3, for: 8s }
  - { at: 62s, id: second, kill: n3, for: 8s }

horizon: 76s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_transferred]
  during first: { kv.max: "> 2s" }
  during second: { kv.max: "> 2s" }
  within 4s of second: { kv.errors: 0 }
