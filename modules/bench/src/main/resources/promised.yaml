# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: writes that a holder cannot replicate, for planted bugs
description: >-
  The leaseholder is cut off from the other nodes while its clients write rows that nobody writes again.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 6, rate: 30/s, read_percent: 0, keys: 10000, timeout: 8s }

timeline:
  - { at: 1s, id: alone, partition: [[n1], [n2, n3]], for: 8s }

warmup: 0s
horizon: 10s

expect:
  always: [raft_safety, single_leaseholder, no_lost_writes(kv)]
