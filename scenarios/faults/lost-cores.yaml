# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: three of four cores are lost
description: >-
  A machine with slow processors has work for more than one core and less than four. With one left each task takes as long as before, and they
  queue up; when the others are back, the queue is soon gone.

clusters:
  east:
    nodes: 1
    cores: 4
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 20, rate: 100/s, read_percent: 80, keys: 1000 }

timeline:
  - { at: 0s, id: weak, slow_cpu: { node: n1, factor: 60 } }
  - { at: 2s, id: lost, lose_cores: { node: n1, cores: 3 }, for: 3s }

warmup: 0s
horizon: 9s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  within 2s of lost: { kv.p90: < 100ms }
  overall: { kv.errors: 0 }
  as_written:
    during lost: { kv.p90: at least 200ms }
