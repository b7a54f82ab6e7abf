# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: locks are held through a split and lease transfers, for mutants
description: A READ COMMITTED transaction has replicated locks on both sides of the split. They must survive the transfers of both leases.

clusters:
  east: { nodes: 3, storage: heap }

setup: [schema.sql]

files:
  schema.sql: |
    CREATE TABLE t (k INT8 PRIMARY KEY);
    INSERT INTO t VALUES (1), (8), (9);

load:
  kv: { workload: kv, clients: 1, rate: 5/s, until: 500ms }

timeline:
  - at: 1s
    sql:
      virtual_cluster: main
      statement: BEGIN ISOLATION LEVEL READ COMMITTED; SELECT k FROM t WHERE k IN (1, 9) FOR UPDATE; SELECT pg_sleep(8); COMMIT
  - { at: 2s, id: halves, split: { table: main.t, key: 5 } }
  - { after: halves, wait: 500ms, id: right, transfer_lease: { range: main.t/2, to: n2 } }
  - { after: right, wait: 500ms, transfer_lease: { range: main.t/2, to: n3 } }
  - { after: halves, wait: 500ms, id: left, transfer_lease: { range: main.t/1, to: n2 } }
  - { after: left, wait: 500ms, transfer_lease: { range: main.t/1, to: n3 } }
  - { at: 6s, sql: { virtual_cluster: main, statement: "SELECT k FROM t FOR UPDATE SKIP LOCKED", rows: ["8"] } }

warmup: 0s
horizon: 10s
