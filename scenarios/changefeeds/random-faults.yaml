# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: changefeeds under random faults
description: >-
  Nodes and Kafka die, pause and are cut off, while tables split and gain a column. One feed sends whole rows of two tables, and another a filtered
  projection into one of the same topics. Transfers span ranges, so some leave intents and abort. Both feeds must keep the four guarantees.

clusters:
  east:
    nodes: 3
    storage: heap
    version: "26.2"
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 2, rate: 4/s, read_percent: 0, keys: 12, timeout: 10s, until: 13s, default_checks: false }
  bank: { workload: bank, clients: 4, rate: 6/s, accounts: 4, timeout: 10s, until: 13s, default_checks: false }

timeline:
  - { at: 0s, sql: { virtual_cluster: main, statement: "ALTER TABLE bank SPLIT AT VALUES (2)" } }
  - at: 200ms
    id: rows
    sql: { virtual_cluster: main, statement: "CREATE CHANGEFEED FOR kv, bank INTO 'kafka://b' WITH diff, resolved, min_checkpoint_frequency = '1s'" }
  - at: 700ms
    id: query
    sql:
      virtual_cluster: main
      statement: >-
        CREATE CHANGEFEED INTO 'kafka://b' WITH updated, resolved, cursor = '-500ms', min_checkpoint_frequency = '500ms'
        AS SELECT id, balance, event_op() AS op FROM bank WHERE balance % 2 = 0
  - { at: 2s..8s, id: column, may_not_finish: true, sql: { virtual_cluster: main, statement: "ALTER TABLE bank ADD COLUMN tier INT NOT NULL DEFAULT 1" } }
  - { every: 3s..5s, between: [2s, 10s], id: splits, may_not_finish: true, split: main.kv }
  - { every: 3s..5s, between: [2s, 10s], id: moves, may_not_finish: true, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3] } } }
  - { at: 3s..10s, id: dies, power_off: any_node, for: 200ms..3s }
  - { at: 3s..10s, id: still, pause: any_node, for: 100ms..4s }
  - { at: 3s..10s, id: apart, partition: { between: [[any_node], [others]] }, for: 1s..4s }
  - { at: 3s..10s, id: fails, crash_sql_server: { node: any_node } }
  - { at: 3s..10s, id: down, kill: kafka, for: 200ms..3s }
  - { at: 3s..10s, id: hangs, pause: kafka, for: 1s..6s }
  - { at: 3s..10s, id: cut, partition: { between: [[kafka], [any_node]] }, for: 1s..11s }

horizon: 22s

expect:
  always: [changefeed_guarantees]
  sometimes: [range_split]
