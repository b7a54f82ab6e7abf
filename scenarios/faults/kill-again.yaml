# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: processes are killed again and again
description: >-
  Some node dies every one to two seconds and starts again. Of three copies two are needed, so the budget has a kill wait until all nodes
  are up, unless it hits the one that is starting; at 10s the quiet begins, by the end of which everything has to be as if nothing had happened.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 9, rate: 40/s, read_percent: 50, keys: 20, timeout: 30s }

budget: { max_unavailable: 1, quiet: [[10s, 20s]] }

timeline:
  - { every: 1s..2s, between: [2s, 10s], id: dies, kill: any_node, for: 200ms..1s }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
