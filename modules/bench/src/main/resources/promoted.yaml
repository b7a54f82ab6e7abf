# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a new holder that stops hearing while its lease is promoted, for planted bugs
description: >-
  A lease that is handed over is an expiration lease until its holder leads and is supported. About when it proposes the leader lease,
  nothing reaches it any more. The others apply that lease, and take over when their support has run out: sooner than the old one ends.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

network: { between_zones: 30ms ± 5ms }

timings: { store_liveness_heartbeat: 300ms, store_liveness_support: 1500ms }

load:
  kv: { workload: kv, clients: 12, rate: 30/s, read_percent: 90, keys: 4, timeout: 20s }

timeline:
  - { at: 1s, id: moves, transfer_lease: { range: main.kv, to: n2 } }
  - { at: 1100ms..1500ms, id: deaf, one_way: { from: others, to: n2 }, for: 7s }

warmup: 0s
horizon: 10s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
