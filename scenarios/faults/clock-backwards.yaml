# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a clock jumps back
description: >-
  A leaseholder's wall clock goes back by 300 ms. Its hybrid clock stands where it was and counts, until the wall clock has caught up; a write
  never gets an earlier time than one before it.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

# Clocks that stand 100 ms off either way would take the jump beyond the 400 ms at which a node ends itself.
clocks: { offset: 0s }

load:
  kv: { workload: kv, clients: 9, rate: 60/s, read_percent: 50, keys: 5 }

timeline:
  - { at: 2s, id: back, clock_jump: { node: leaseholder(main.kv), by: -300ms }, for: 4s }

warmup: 0s
horizon: 8s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [clock_jumped_back]
  overall: { kv.errors: 0, kv.max: < 500ms, clock_stopped: 0 }
