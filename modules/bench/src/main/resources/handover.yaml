# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a lease that is handed over under load, for planted bugs
description: >-
  Requests that meet a transfer wait for it; no client is refused.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 12, rate: 200/s, read_percent: 0, keys: 1000 }

timeline:
  - { at: 1s, transfer_lease: { range: main.kv, to: n2 } }
  - { at: 2s, transfer_lease: { range: main.kv, to: n3 } }
  - { at: 3s, transfer_lease: { range: main.kv, to: n1 } }

warmup: 0s
horizon: 4s

expect:
  overall: { kv.refused: 0 }
