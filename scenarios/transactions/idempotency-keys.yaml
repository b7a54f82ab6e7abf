# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: READ COMMITTED clients apply each idempotency key once
description: >-
  Clients race to insert the same keys, and the one that succeeds makes a payment. No key is paid twice. While leases move and ranges split, no client
  gets 40001. Only the long outages at the end can abort a transaction, by cutting off its heartbeats.

clusters:
  east: { nodes: 5, storage: heap }

setup: [schema.sql]

files:
  schema.sql: |
    CREATE TABLE requests (id INT8 PRIMARY KEY);
    CREATE TABLE payments (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), request INT8 NOT NULL REFERENCES requests);
    ALTER TABLE payments SPLIT AT VALUES ('00000000-0000-0000-0000-000000000000');
  pay.sql: |
    BEGIN ISOLATION LEVEL READ COMMITTED;
    SELECT (extract(epoch FROM now()) * 4)::INT8 AS request \gset
    WITH new AS (INSERT INTO requests VALUES (:request) ON CONFLICT DO NOTHING RETURNING id) SELECT count(*) AS first FROM new \gset
    \if :first = 1
      \sleep 150 ms
      INSERT INTO payments (request) VALUES (:request);
    \endif
    COMMIT;

load:
  pay: { workload: sql, clients: 6, rate: 16/s, max_tries: 3, timeout: 12s, scripts: { pay.sql: 1 } }

timeline:
  - { every: 500ms..1500ms, between: [1s, 12s], id: moves, transfer_lease: { range: main.requests, to: { one_of: [n1, n2, n3, n4, n5] } } }
  - { every: 2s..4s, between: [1s, 12s], id: splits, split: main.requests }
  - { every: 3s..5s, between: [1s, 10s], id: still, pause: any_node, for: 100ms..1s }
  - { every: 3s..5s, between: [1s, 10s], id: syncs, slow_disk: { node: any_node, sync: 40ms ± 20ms }, for: 1s..2s }
  - { every: 3s..5s, between: [1s, 10s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-150ms, 150ms] } }, for: 1s..2s }
  - { at: 14s, id: outages, kill: leaseholder(main.requests), for: 200ms..6s }
  - { every: 3s..6s, between: [14s, 22s], id: fails, crash_sql_server: { node: any_node } }
  - { at: 16s..22s, id: alone, isolate: any_node, for: 1s..6s }
  - { at: 28s, id: calm, heal: {} }

warmup: 0s
horizon: 42s

expect:
  always:
    - name: no key is applied twice
      sql: SELECT request FROM payments GROUP BY request HAVING count(*) > 1
      rows: []
    - name: every key is applied
      sql: SELECT id FROM requests EXCEPT SELECT request FROM payments
      rows: []
  sometimes: [lock_wait, lease_transferred, range_split]
  before outages: { pay.retries: 0, pay.errors: 0 }
  within 12s of calm: { pay.errors: 0 }
