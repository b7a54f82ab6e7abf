# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a read meets an uncommitted write, for mutants
description: The write is older than the read, so the read waits for the commit and sees it.

clusters:
  east: { nodes: 3, storage: heap }

load:
  kv: { workload: kv, clients: 1, rate: 5/s, until: 500ms }

timeline:
  - { at: 0s, sql: { virtual_cluster: main, statement: "CREATE TABLE t (k INT8 PRIMARY KEY)" } }
  - { at: 1s, sql: { virtual_cluster: main, statement: "BEGIN; INSERT INTO t VALUES (9); SELECT pg_sleep(1); COMMIT" } }
  - { at: 1500ms, sql: { virtual_cluster: main, statement: "SELECT k FROM t WHERE k = 9", rows: ["9"] } }

warmup: 0s
horizon: 4s
