scenario: a unique column of a table that is regional by row stays unique
description: >-
  Clients in three regions sign up the same addresses, at both isolation levels and with each kind
  of insertion, and move rows between regions. One region is cut off, and then one loses power.

clusters:
  east: { nodes: 9, regions: [a, b, c], storage: heap }

setup: [schema.sql]

files:
  schema.sql: |
    ALTER DATABASE defaultdb PRIMARY REGION a;
    ALTER DATABASE defaultdb ADD REGION b;
    ALTER DATABASE defaultdb ADD REGION c;
    ALTER DATABASE defaultdb SURVIVE REGION FAILURE;
    CREATE TABLE users (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), email STRING UNIQUE, visits INT8 DEFAULT 0) LOCALITY REGIONAL BY ROW;
  insert.sql: |
    INSERT INTO users (email) VALUES (extract(epoch FROM now())::INT8::STRING) ON CONFLICT DO NOTHING;
  read-committed.sql: |
    BEGIN ISOLATION LEVEL READ COMMITTED;
    INSERT INTO users (email) VALUES (extract(epoch FROM now())::INT8::STRING) ON CONFLICT (email) DO UPDATE SET visits = users.visits + 1;
    COMMIT;
  serializable.sql: |
    BEGIN;
    INSERT INTO users (email) VALUES (extract(epoch FROM now())::INT8::STRING);
    COMMIT;
  move.sql: |
    UPDATE users SET crdb_region = ':region' WHERE email = (extract(epoch FROM now())::INT8 - 1)::STRING;

load:
  signups:
    workload: sql
    regions: { a: 34%, b: 33%, c: 33% }
    clients: 9
    rate: 6/s
    max_tries: 3
    timeout: 12s
    scripts: { insert.sql: 2, read-committed.sql: 2, serializable.sql: 2, move.sql: 1 }

timeline:
  - { at: 4s..6s, id: away, isolate: { one_of: [region(a), region(b), region(c)] }, for: 2s..8s }
  - { at: 18s..20s, id: dark, power_off: { node: region(b) }, for: 2s..8s }

warmup: 0s
horizon: 36s

expect:
  always:
    - name: no address is taken twice
      sql: SELECT email FROM users@users_pkey GROUP BY email HAVING count(*) > 1
      rows: []
    - name: addresses were taken in every region
      sql: SELECT count(DISTINCT crdb_region) = 3 FROM users
