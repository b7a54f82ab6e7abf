# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the shop loses a node
description: >-
  A shop's own schema and four scripts, in the files beside this one. The node with the lease of the orders table dies for
  20 seconds. The customers' balances must still add up to the payments (docs/sql-workloads.md).

clusters:
  east: { nodes: 5 }

setup: [schema.sql]

load:
  shop:
    workload: sql
    rate: 50/s
    max_tries: 5
    scripts: { browse.sql: 50, history.sql: 20, order.sql: 20, pay.sql: 10 }

timeline:
  - { at: 10s, id: crash, kill: leaseholder(main.orders), for: 20s }

horizon: 60s

expect:
  always:
    - sql: SELECT (SELECT sum(balance) FROM cust) = (SELECT coalesce(sum(amount), 0) FROM payments)
  overall: { shop.order.p99: < 5s, shop.availability: "> 99%" }
