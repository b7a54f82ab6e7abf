# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a holder of epoch leases whose disk hangs, for planted bugs
description: >-
  All else of its machine works, and so does the liveness range. It has to stop heartbeating, so that another node takes the lease long
  before the process ends itself.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n3, n4, n5], lease: n5 } }

load:
  kv: { workload: kv, clients: 100, rate: 6/s, read_percent: 0, keys: 1000, timeout: 30s }

timeline:
  - { at: 1s, id: hangs, disk_stall: n5, for: 17s }

buggify: none

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during hangs: { kv.write.unavailable: < 14s }
