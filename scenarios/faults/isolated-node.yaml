# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a leaseholder is cut off from everybody, clients too
description: >-
  Its clients get no answer and no refusal, until they give up and go elsewhere. The others take its lease over.

clusters:
  east:
    nodes: 5
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 10, rate: 40/s, read_percent: 50, keys: 20, timeout: 9s }

timeline:
  - { at: 2s, id: alone, isolate: leaseholder(main.kv), for: 12s }

warmup: 0s
horizon: 18s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_acquired]
  during alone: { kv.unavailable: < 8s }
  within 2s of alone: { kv.errors: 0, kv.max: < 1s }
  as_written:
    overall: { kv.unavailable: at least 2s }
