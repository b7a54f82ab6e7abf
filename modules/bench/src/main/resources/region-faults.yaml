scenario: a global table stays linearizable and a unique column unique while regions fail
description: >-
  Clients in three regions read and write a global table, and sign up the same addresses in a table that is regional by row.
  Clocks differ by up to 300 ms. Regions are cut off from the others but not from their clients, and one loses power.

clusters:
  east: { nodes: 9, regions: [a, b, c], storage: heap }

clocks: { offset: 150ms }

setup: [schema.sql]

variants:
  zone: {}
  region: { setup: [schema.sql, survive-region.sql] }

files:
  schema.sql: |
    ALTER DATABASE defaultdb PRIMARY REGION a;
    ALTER DATABASE defaultdb ADD REGION b;
    ALTER DATABASE defaultdb ADD REGION c;
    CREATE TABLE users (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), email INT8 UNIQUE, visits INT8 DEFAULT 0) LOCALITY REGIONAL BY ROW;
    ALTER TABLE kv SET LOCALITY GLOBAL;
  survive-region.sql: |
    ALTER DATABASE defaultdb SURVIVE REGION FAILURE;
  insert.sql: |
    INSERT INTO users (email) VALUES (extract(epoch FROM now())::INT8) ON CONFLICT DO NOTHING;
  read-committed.sql: |
    BEGIN ISOLATION LEVEL READ COMMITTED;
    INSERT INTO users (email) VALUES (extract(epoch FROM now())::INT8) ON CONFLICT (email) DO UPDATE SET visits = users.visits + 1;
    COMMIT;
  move.sql: |
    UPDATE users SET crdb_region = ':region' WHERE email = extract(epoch FROM now())::INT8 - 1;

load:
  kv: { workload: kv, regions: { a: 34%, b: 33%, c: 33% }, clients: 12, rate: 15/s, read_percent: 80, keys: 4, timeout: 4s }
  signups:
    workload: sql
    regions: { a: 34%, b: 33%, c: 33% }
    clients: 9
    rate: 5/s
    max_tries: 3
    timeout: 8s
    scripts: { insert.sql: 2, read-committed.sql: 2, move.sql: 1 }

timeline:
  - { at: 2s..3s, id: primary, partition: { between: [[region(a)], [others]] }, for: 1s..6s }
  - { at: 8s..10s, id: dark, power_off: { node: { one_of: [region(a), region(b), region(c)] } }, for: 1s..4s }
  - { at: 14s..16s, id: other, partition: { between: [[region(c)], [others]] }, for: 1s..2s }

warmup: 0s
horizon: 20s

expect:
  always:
    - linearizable(kv)
    - no_lost_writes(kv)
    - indexes_equal
    - name: no address is taken twice
      sql: SELECT email FROM users@users_pkey GROUP BY email HAVING count(*) > 1
      rows: []
    - name: addresses were taken
      sql: SELECT count(*) >= 2 FROM users
