# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a preferred leaseholder restarts and gets its leases back
description: >-
  The table's zone prefers n1 for its leases, and n2 after it. When n1 is killed, the leases go to n2. A node that has come
  back is suspect for 30 s; then the lease queue returns all four leases to it.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }
    zone_configs:
      main.kv: { constraints: "[]", lease_preferences: "[[+zone=us-east-a], [+zone=us-east-b]]" }

load:
  kv: { workload: kv, clients: 4, rate: 10/s, read_percent: 50, keys: 100, timeout: 10s }

timeline:
  - { at: 3s, id: down, kill: n1, for: 12s }

horizon: 60s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv)]
  as_written:
    always: [zones_obeyed]
    before down: { lease_transferred: 0 }
    within 25s of down: { lease_transferred: at least 4, kv.errors: 0 }
    within 35s of down: { lease_transferred: 0 }
