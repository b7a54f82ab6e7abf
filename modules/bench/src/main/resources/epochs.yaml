# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a holder that is live again and has not heard of the next lease, for planted bugs
description: >-
  A leaseholder is cut off until its epoch has been raised. Then it reaches the liveness range again, and not the other replicas of its
  own.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n3, n4, n5], lease: n5 } }

load:
  kv: { workload: kv, clients: 10, rate: 20/s, read_percent: 80, keys: 6, timeout: 30s }

timeline:
  - { at: 1s, id: from-replicas, partition: { between: [[n5], [n3, n4]] }, for: 22s }
  - { at: 1s, id: from-liveness, partition: { between: [[n5], [n1, n2]] }, for: 10s..12s }

warmup: 0s
horizon: 25s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
