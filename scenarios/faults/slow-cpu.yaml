# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a slow processor on one node
description: >-
  All work of one node takes fifty times as long: its queues grow, its sessions and leases feel it, the others do not.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }

load:
  kv: { workload: kv, clients: 16, rate: 100/s, read_percent: 50, keys: 200 }

timeline:
  - at: 5s
    id: slow
    slow_cpu: { node: leaseholder(main.kv), factor: 50 }
    for: 6s

horizon: 21s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during slow: { kv.errors: 0 }
  overall: { kv.errors: 0 }
  as_written:
    during slow: { kv.p99: "> 2x before" }
    within 5s of slow: { kv.p99: < 2x before }
