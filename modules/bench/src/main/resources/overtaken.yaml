# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: writes that a transfer of their lease overtakes, for planted bugs
description: >-
  The lease moves several times a second, and now and then a command is proposed behind the next one.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 6, rate: 60/s, read_percent: 0, keys: 60, timeout: 8s }

timeline:
  - { every: 50ms..150ms, between: [500ms, 7s], id: moves, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3] } } }

buggify: proposal.overtaken

warmup: 0s
horizon: 8s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
