# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: packets overtake each other
description: >-
  One packet in twenty is 100 ms late, first on the links of the leaseholder and then on those of the clients. TCP keeps the order, so
  all that follows in its connection waits. Two nodes have one connection, and most writes feel it; each session has its own, and few do.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 30, rate: 150/s, read_percent: 0, keys: 1000 }

timeline:
  - { at: 1s, id: nodes, slow_network: { from: leaseholder(main.kv), reorder: 5%, reorder_by: 100ms }, for: 4s }
  - { at: 6s, id: sessions, slow_network: { from: clients(kv), reorder: 5%, reorder_by: 100ms }, for: 4s }

warmup: 0s
horizon: 11s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall: { kv.errors: 0 }
  as_written:
    during nodes: { kv.p50: "> 20ms" }
    during sessions: { kv.mean: < 22ms, kv.p99: at least 100ms }
