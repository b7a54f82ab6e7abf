# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: the epoch of a dead node, for planted bugs
description: >-
  Who wants the epoch lease of a dead node raises its epoch first.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 6, rate: 10/s, read_percent: 50, keys: 20 }

timeline:
  - { at: 1s, id: dies, kill: n1 }

warmup: 0s
horizon: 18s

expect:
  sometimes: [epoch_bumped]
  overall: { epoch_bumped: ">= 1", kv.unavailable: < 15s }
