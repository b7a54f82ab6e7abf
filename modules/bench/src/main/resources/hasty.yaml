# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a holder whose clock is behind, for planted bugs
description: >-
  The leaseholder is cut off, and its clock is behind by less than the limit: it serves longer than the others think.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 9, rate: 40/s, read_percent: 80, keys: 6, timeout: 300ms }

timeline:
  - { at: 500ms, id: behind, clock_jump: { node: n1, by: -350ms } }
  - { at: 2s..5s, id: alone, partition: [[n1], [n2, n3]] }

warmup: 0s
horizon: 14s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation]
