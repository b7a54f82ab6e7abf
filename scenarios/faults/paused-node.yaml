# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a leaseholder stands still and comes back
description: >-
  Its process is stopped for nine seconds, as when its virtual machine is moved. Others take its lease over meanwhile. When it goes on, its
  clock tells it that its lease is over: it must not answer from what it has.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 9, rate: 60/s, read_percent: 70, keys: 10, timeout: 30s }

timeline:
  - { at: 2s, id: still, pause: leaseholder(main.kv), for: 9s }

warmup: 0s
horizon: 14s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_acquired]
  during still: { kv.unavailable: < 8s }
  overall: { kv.errors: 0 }
