# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a process runs short of memory
description: >-
  It stands still for half a second up to a second again and again, to collect garbage. Its clients feel each pause. Its leases live longer than
  that, so nobody takes them over.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 9, rate: 60/s, read_percent: 50, keys: 20 }

timeline:
  - { at: 2s, id: short, heap_pressure: { node: leaseholder(main.kv), pause: 500ms..1s, interval: 500ms..1s }, for: 6s }

warmup: 0s
horizon: 10s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during short: { kv.max: at least 500ms }
  within 1s of short: { kv.max: < 100ms }
  overall: { kv.errors: 0 }
  as_written:
    during short: { lease_acquired: 0 }
