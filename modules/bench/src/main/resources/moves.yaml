# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a range that moves while a replica lags behind, for planted bugs
description: >-
  A replica leaves its node while another one does not hear the leader. Clients ask whoever is nearest: what that one tells them is older
  than what they know.

clusters:
  east:
    nodes: 6
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n4, n5, n6], lease: n5 } }

timings: { replicate_queue_interval: 1s }

load:
  kv: { workload: kv, clients: 12, rate: 40/s, read_percent: 50, keys: 60, timeout: 20s }

timeline:
  - { at: 300ms, id: lags, partition: { between: [[n4], [n5]] } }
  - { at: 600ms, id: leaves, decommission: n6 }
  - { at: 20s, id: calm, heal: {} }

buggify: routing.holder_forgotten, routing.range_forgotten

warmup: 0s
horizon: 22s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
