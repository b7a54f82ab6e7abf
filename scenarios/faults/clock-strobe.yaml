# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a clock jumps to and fro
description: >-
  Three times a second a node's clock is 150 ms ahead for a moment.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 9, rate: 60/s, read_percent: 50, keys: 5 }

timeline:
  - { every: 200ms..400ms, between: [2s, 6s], id: strobe, clock_jump: { node: n1, by: 150ms }, for: 100ms }

warmup: 0s
horizon: 8s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [clock_jumped_back]
  overall: { kv.errors: 0, kv.max: < 500ms, clock_stopped: 0 }
