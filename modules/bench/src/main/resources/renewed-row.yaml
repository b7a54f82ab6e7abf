# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a row is renewed while row-level TTL deletes it, for mutants
description: >-
  Two rows expire while the renewal of one is uncommitted. The job reads past that write, and its deletion waits for it.
  Only the other row may go.

clusters:
  east: { nodes: 3, storage: heap }

setup: [schema.sql]

files:
  schema.sql: |
    CREATE TABLE sessions (id INT8 PRIMARY KEY, until TIMESTAMPTZ) WITH (ttl_expiration_expression = 'until', ttl_job_cron = '@every 1s');

load:
  kv: { workload: kv, clients: 1, rate: 5/s, until: 500ms }

timeline:
  - at: 0s
    id: renewal
    sql:
      virtual_cluster: main
      statement: |
        INSERT INTO sessions VALUES (1, now() + INTERVAL '2s'), (2, now() + INTERVAL '2s');
        BEGIN ISOLATION LEVEL READ COMMITTED;
        UPDATE sessions SET until = now() + INTERVAL '1 day' WHERE id = 1;
        SELECT pg_sleep(5);
        COMMIT
  - { after: renewal, wait: 4s, sql: { virtual_cluster: main, statement: "SELECT id FROM sessions", rows: ["1"] } }

warmup: 0s
horizon: 12s
