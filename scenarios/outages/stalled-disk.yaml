# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the leaseholder's disk hangs
description: >-
  Syncs stop ending, everything else of the machine works. A stall of two seconds costs the writes under way two seconds and
  nobody a lease. A long one costs the leases: with leader leases (25.2) after the 3 s for which peers support a store that
  must write down what it asks them for, with epoch leases (24.1) when the node's liveness record runs out, if the liveness
  range itself has a disk that works. New requests go where the lease is. Clients with a write under way wait on, since their
  gateways have a connection that works, until the node ends itself after storage.max_sync_duration: 20 s, as was measured.
  Public reports: cockroachdb/cockroach#81100, #119407, #121942, #121209.

clusters:
  east:
    nodes: 5
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 200, rate: 60/s, read_percent: 50, keys: 200, timeout: 30s }

timeline:
  - { at: 4s, id: short, disk_stall: { node: leaseholder(main.kv) }, for: 2s }
  - { at: 10s, id: long, disk_stall: { node: leaseholder(main.kv) }, for: 22s }

horizon: 48s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_acquired, disk_stopped]
  during short: { kv.max: < 3s }
  # Ten seconds are what #121942 expects; seeds give 2 to 3 s, or 7 to 8.5 s with an election timeout.
  during long: { kv.write.unavailable: < 10s, kv.max: at least 15s }
  within 9s of long: { kv.errors: 0 }
  as_written:
    during short: { lease_acquired: 0 }
    within 9s of long: { kv.p99: < 2x before }
