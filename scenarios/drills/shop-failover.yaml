# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the shop fails over to its standby
description: >-
  How long does a failover take? The standby reverts its ranges side by side, and moves no data. Here the orders have 2 GB;
  docs/drills.md has the command for 2 TB.

clusters:
  primary:
    nodes: 9
    regions: [east, west, eu]
    storage: heap
    virtual_clusters:
      main: { data: { shop.orders: 2GB } }
  standby: { nodes: 9, regions: [east, west, eu], storage: heap }

setup: [shop/schema.sql]

streams:
  dr: { from: primary.main, to: standby.main, starts_complete: true }

load:
  app:
    workload: sql
    cluster: primary
    database: shop
    regions: { east: 34%, west: 33%, eu: 33% }
    clients: 3
    rate: 3/s
    timeout: 2s
    scripts: { shop/history.sql: 1, shop/order.sql: 1 }

timeline:
  - { at: 20s, id: lost, power_off: primary.all_nodes }
  - { after: lost, wait: 1s, id: switch, failover: dr }

horizon: 45s

expect:
  always: [standby_equal]
  during switch: { duration: < 20s }
  overall: { dr.rpo: < 1m }
