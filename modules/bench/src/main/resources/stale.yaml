# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a holder that does not know that another one writes, for planted bugs
description: >-
  The leaseholder is cut off from the other nodes for longer than its lease lasts; its clients still reach it.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 3, rate: 3/s, read_percent: 50, keys: 6, timeout: 1s }

timeline:
  - { at: 1s, id: alone, partition: [[n1], [n2, n3]], for: 13s }

warmup: 0s
horizon: 15s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, linearizable(kv)]
