# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a drain of sessions that are at rest, for planted bugs
description: >-
  No session has a transaction open for long, so the drain is over well before its limits.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 6, rate: 30/s, read_percent: 50, keys: 20 }

timeline:
  - { at: 1s, id: leaves, drain: { node: n2 } }

warmup: 0s
horizon: 16s

expect:
  during leaves: { duration: < 8s }
