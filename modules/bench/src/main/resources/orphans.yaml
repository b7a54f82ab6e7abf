# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a customer is deleted while their order is being inserted, for mutants
description: >-
  The insert has checked its customer and waits for its product, which a third statement has locked. Only the lock on the
  customer, or its refresh, keeps the deletion from leaving an order without a customer.

clusters:
  east: { nodes: 3, storage: heap }

load:
  kv: { workload: kv, clients: 1, rate: 5/s, until: 500ms }

timeline:
  - { at: 0s, sql: { virtual_cluster: main, statement: "CREATE TABLE customers (id INT8 PRIMARY KEY)" } }
  - { at: 300ms, sql: { virtual_cluster: main, statement: "CREATE TABLE products (id INT8 PRIMARY KEY)" } }
  - at: 600ms
    sql:
      virtual_cluster: main
      statement: CREATE TABLE orders (customer INT8 REFERENCES customers ON DELETE CASCADE, product INT8 REFERENCES products, INDEX (customer))
  - { at: 5s, sql: { virtual_cluster: main, statement: "WITH c AS (INSERT INTO customers VALUES (1), (2)) INSERT INTO products VALUES (1)" } }
  - { at: 6s, sql: { virtual_cluster: main, statement: "SELECT pg_sleep(1) FROM (SELECT id FROM products FOR UPDATE) AS locked" } }
  - { at: 6200ms, sql: { virtual_cluster: main, statement: "INSERT INTO orders VALUES (1, 1), (2, 1)" } }
  - { at: 6500ms, sql: { virtual_cluster: main, statement: "DELETE FROM customers WHERE id = 1" } }
  - { at: 9s, sql: { virtual_cluster: main, statement: "SELECT customer FROM orders", rows: ["2"] } }

warmup: 0s
horizon: 10s
