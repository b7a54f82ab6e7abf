# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a customer is deleted while their order is being inserted, for mutants
description: >-
  The insert has chosen its snapshot and waits for a product, which a third statement has locked. Meanwhile the customer is
  deleted. Only a lock on the customer, or its refresh, shows that to the insert.

clusters:
  east: { nodes: 3, storage: heap }

load:
  kv: { workload: kv, clients: 1, rate: 5/s, until: 500ms }

timeline:
  - { at: 0s, sql: { virtual_cluster: main, statement: "CREATE TABLE customers (id INT8 PRIMARY KEY)" } }
  - { at: 300ms, sql: { virtual_cluster: main, statement: "CREATE TABLE products (id INT8 PRIMARY KEY, sold BOOL)" } }
  - at: 600ms
    sql:
      virtual_cluster: main
      statement: CREATE TABLE orders (customer INT8 REFERENCES customers ON DELETE CASCADE, product INT8 REFERENCES products, INDEX (customer))
  - { at: 5s, sql: { virtual_cluster: main, statement: "WITH c AS (INSERT INTO customers VALUES (1)) INSERT INTO products VALUES (1, true)" } }
  - { at: 6s, sql: { virtual_cluster: main, statement: "SELECT pg_sleep(1) FROM (SELECT id FROM products FOR UPDATE) AS locked" } }
  - at: 6200ms
    sql:
      virtual_cluster: main
      statement: INSERT INTO orders SELECT 1, id FROM products WHERE sold FOR UPDATE
      expect_error: "23503"
  - { at: 6500ms, sql: { virtual_cluster: main, statement: "DELETE FROM customers WHERE id = 1" } }
  - { at: 9s, sql: { virtual_cluster: main, statement: "SELECT count(*) FROM orders WHERE customer NOT IN (SELECT id FROM customers)", rows: ["0"] } }

warmup: 0s
horizon: 10s
