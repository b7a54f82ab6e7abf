# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: clients stand still amid their work
description: >-
  The machine of an application stops for three seconds. Its sessions stay, nothing is lost, and what was due meanwhile comes at
  once; another application notices nothing.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }

load:
  kv: { workload: kv, clients: 8, rate: 100/s, keys: 100 }
  other: { workload: kv, clients: 8, rate: 50/s, keys: 100 }

timeline:
  - { at: 3s, id: still, pause_clients: kv, for: 3s }

warmup: 0s
horizon: 9s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during still: { kv.unavailable: "> 2900ms", other.max: < 1s }
  overall: { kv.errors: 0, other.errors: 0 }
  as_written:
    during still: { other.max: < 50ms }
