# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a request that outlives the process it was sent to, for planted bugs
description: >-
  Requests for support are long on their way to a node that restarts meanwhile. The new process hears later ones first.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

timings: { store_liveness_heartbeat: 300ms }

load:
  kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 50, keys: 6, timeout: 5s }

timeline:
  - { at: 1s, id: slow, slow_network: { from: n1, to: n2, extra: 7s }, for: 500ms }
  # Before the delay ends: then n1 would send again what it holds.
  - { at: 1450ms, id: again, kill: n2, for: 200ms }
  - { at: 2s, id: back, mark: back }

warmup: 0s
horizon: 10s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
