# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a transaction outlasts its server's lease on a table, for mutants
description: >-
  A schema change waits for open transactions, unless their server loses its lease. Here the server is paused while the table gets an index,
  so the insert that was planned without the index must not commit.

clusters:
  east: { nodes: 3, storage: heap }

setup: [schema.sql]

files:
  schema.sql: |
    CREATE TABLE t (k INT8 PRIMARY KEY, v STRING);
    INSERT INTO t VALUES (0, 'a');

load:
  kv: { workload: kv, clients: 1, rate: 5/s, read_percent: 0, until: 500ms }

timeline:
  - at: 1s
    sql:
      virtual_cluster: main
      statement: BEGIN; INSERT INTO t VALUES (1, 'a'); SELECT pg_sleep(58); COMMIT
      expect_error: "40001"
  - { at: 2s, pause: n1, for: 55s }
  - { at: 3s, sql: { virtual_cluster: main, statement: CREATE INDEX by_v ON t (v) } }

warmup: 0s
horizon: 70s

expect:
  always: [indexes_equal]
