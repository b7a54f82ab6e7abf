# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: two nodes of one region die
description: >-
  How many bytes are lost if a second node dies before the first is repaired? A range has its three voters on the four nodes of its
  region, so two of them share half of that region's ranges. Here the orders have 8 GB; docs/drills.md has the command for 2 TB.

clusters:
  world:
    nodes: 12
    regions: [east, west, eu]
    zones_per_region: 4
    storage: heap
    virtual_clusters:
      main: { data: { shop.orders: 8GB } }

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
  - { at: 2s, id: first, wipe: n2 }
  - { at: 12s, id: second, wipe: n5 }

horizon: 24s

expect:
  before second: { ranges_lost: 0 }
  overall: { ranges_lost: at least 3 }
