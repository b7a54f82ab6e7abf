# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: transactions that read in one range and write in another, for mutants
description: Each list has a range of its own, so only the refresh before the staging prevents write skew.

clusters:
  east: { nodes: 3, storage: heap }

load:
  lists: { workload: append, clients: 8, rate: 60/s, lists: 4, think: 10ms..30ms, timeout: 8s }

timeline:
  - { at: 0s, sql: { virtual_cluster: main, statement: "ALTER TABLE lists SPLIT AT SELECT generate_series(-2, 2)" } }

warmup: 0s
horizon: 5s

expect:
  always: [serializable(lists)]
