# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: writes that are repeated across a split, for mutants
description: >-
  One statement splits the table again and again below its rows, so each split moves all rows to a new range. Answers to writes get
  lost meanwhile, and the repeated write reaches the new range.

clusters:
  east:
    nodes: 3
    storage: heap

load:
  lists: { workload: append, clients: 8, rate: 300/s, lists: 8, max_txn_length: 1, timeout: 5s }

timeline:
  - { at: 500ms, sql: { virtual_cluster: main, statement: "ALTER TABLE lists SPLIT AT SELECT generate_series(-1060, -1000)" } }

buggify: request.outcome_unknown

warmup: 0s
horizon: 3s

expect:
  always: [raft_safety, single_leaseholder, serializable(lists), linearizable(lists)]
