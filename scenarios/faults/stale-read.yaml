# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a place on a disk reads as before it was written
description: >-
  The place of a row reads as it did before the row was written. Its checksum does not fit, so the node finds it when it reads the row, and ends itself
  before a client is told what is not so.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 9, rate: 60/s, read_percent: 60, keys: 20, timeout: 20s }

timeline:
  - { every: 20ms, between: [2s, 2500ms], id: old, damage_disk: { node: n1, store: rows, by: stale_read } }

warmup: 0s
horizon: 12s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall: { disk_stopped: at least 1, kv.unavailable: < 8s }
