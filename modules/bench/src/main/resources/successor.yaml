# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a leaseholder that dies for good, for planted bugs
description: >-
  Another node takes over within seconds. Every measure of service says so.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 12, rate: 20/s, read_percent: 50, keys: 100, timeout: 2s }

budget: { quiet: [[2s, 16s]] }

timeline:
  - { at: 1s, id: dies, kill: n1 }
  - { at: 16s, id: calm, mark: calm }

warmup: 0s
horizon: 20s

expect:
  after calm:
    kv.errors: 0
    kv.unknown: 0
    kv.operations: ">= 60"
    kv.throughput: ">= 15/s"
    kv.availability: ">= 99%"
    kv.unavailable: < 1s
