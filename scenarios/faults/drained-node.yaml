# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a node is drained, then killed
description: >-
  A drained node has no session and no lease left, so that its end hurts nobody: compare with kill-leaseholder.yaml, where the same
  kill costs seconds.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

load:
  kv: { workload: kv, clients: 9, rate: 60/s, read_percent: 50, keys: 20 }

# n1 has the first lease of the table.
timeline:
  - { at: 2s, id: leave, drain: n1 }
  - { after: leave, wait: 500ms, id: end, kill: n1 }

warmup: 0s
horizon: 10s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall: { kv.errors: 0, kv.unavailable: < 500ms }
