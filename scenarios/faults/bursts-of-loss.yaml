# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a link loses packets in bursts
description: >-
  For 300 ms on average nothing passes, then everything. TCP waits twice as long with each try, so an operation may take longer than the
  burst it met; nothing is lost. With some seeds try after try meets a burst until the leaseholder loses its peers' support,
  and the lease moves.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 9, rate: 60/s, read_percent: 50, keys: 20, timeout: 30s }

timeline:
  - { at: 1s, id: bursts, slow_network: { from: leaseholder(main.kv), loss: 30%, burst: 300ms }, for: 10s }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall: { kv.errors: 0 }
  # The last burst may cost the lease, which is taken over within 7.1 s.
  within 8s of bursts: { kv.max: < 500ms }
  as_written:
    overall: { kv.max: "> 200ms" }
