# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a lease is handed to a node that is cut off at that moment
description: >-
  The old leaseholder writes down that another node has the lease, and that node never hears of it. Nobody else may serve until
  the lease has run out, because its holder might. A lease that changes hands is one of 6 s for that reason, whatever kind the
  range has otherwise. Source: cockroachdb/cockroach #173442, where the range was back after 6 s.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 6, rate: 50/s, read_percent: 50, keys: 100, timeout: 30s }

timeline:
  - { at: 5s, id: apart, partition: { between: [[n3], [others]] }, for: 20s }
  - { at: 5010ms, id: moves, transfer_lease: { range: main.kv, to: n3 } }

horizon: 32s

compare: { clusters.east.version: ["24.1", "25.2"] }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during apart: { kv.unavailable: < 7s }
  overall: { kv.errors: 0 }
  as_written:
    overall: { kv.unavailable: "> 5.5s" }
