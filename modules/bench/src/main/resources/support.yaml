# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: support that lapses while its leader leads on, for planted bugs
description: >-
  One follower is away, and the other one does not hear the leader for about as long as a promise lasts; its clock is ahead. Nobody else
  can be elected, so the leader is still there when it is heard again. A replica that is stuck meanwhile does not say that its promise is over.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

timings: { store_liveness_heartbeat: 300ms, store_liveness_support: 1200ms }

load:
  kv: { workload: kv, clients: 30, rate: 60/s, read_percent: 80, keys: 12, timeout: 20s }

timeline:
  - { at: 200ms, id: ahead, clock_jump: { node: n2, by: 350ms } }
  - { at: 500ms, id: away, partition: { between: [[n3], [n1, n2]] } }
  - { every: 2s..3s, between: [2s, 9s], id: unheard, hold_packets: { from: n1, to: n2 }, for: 900ms..1600ms }
  - { every: 2s..3s, between: [2s, 9s], id: hangs, disk_stall: n1, for: 900ms..1600ms }
  - { at: 1500ms, id: stuck, stall_actor: { node: n2, actor: replica(main.kv) } }
  - { at: 11s, id: calm, heal: {} }

warmup: 0s
horizon: 12s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
