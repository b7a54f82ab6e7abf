# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the shop loses a region
description: >-
  What does each region see when one is lost? Under the default survival goal, the customers of the lost region wait until it is back. If the
  database survives a region, they are served from the others. Here the orders have 2 GB; docs/drills.md has the command for 2 TB.

clusters:
  world:
    nodes: 9
    regions: [east, west, eu]
    storage: heap
    virtual_clusters:
      main: { data: { shop.orders: 2GB } }

setup: [shop/schema.sql]

variants:
  zone: {}
  region: { setup: [shop/schema.sql, shop/survive-region.sql] }

load:
  app:
    workload: sql
    database: shop
    regions: { east: 34%, west: 33%, eu: 33% }
    clients: 6
    rate: 12/s
    timeout: 2s
    max_lifetime: 5s
    scripts: { shop/history.sql: 1, shop/order.sql: 1 }

timeline:
  - { at: 5s, id: lost, power_off: { node: region(west) }, for: 15s }
  - { at: 36s, id: home, mark: home }

horizon: 40s

expect:
  before: { app.history.p50: < 15ms }
  during lost with zone: { app.east.unavailable: < 10s, app.eu.unavailable: < 10s, app.west.unavailable: at least 14s }
  during lost with region: { app.west.unavailable: < 13s }
  after home with zone: { app.west.history.p50: < 15ms }
