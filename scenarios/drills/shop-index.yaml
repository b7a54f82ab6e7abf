# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the shop adds an index
description: >-
  How long does an index backfill take? Each node reads its share of the table, and writes its share of the index. Here the orders have
  1 GB; docs/drills.md has the command for 2 TB.

clusters:
  world:
    nodes: 9
    regions: [east, west, eu]
    storage: heap
    virtual_clusters:
      main: { data: { shop.orders: 1GB } }

disk: { bandwidth: 1000MiB/s, iops: 16000 }

setup: [shop/schema.sql]

load:
  app:
    workload: sql
    database: shop
    regions: { east: 34%, west: 33%, eu: 33% }
    clients: 3
    rate: 1/s
    timeout: 2s
    scripts: { shop/history.sql: 1, shop/order.sql: 1 }

timeline:
  - { at: 2s, id: index, sql: { virtual_cluster: main, statement: CREATE INDEX ON shop.orders (total) } }

horizon: auto

strict: true

expect:
  always: [indexes_equal]
  during index: { app.errors: 0 }
