# yaml-language-server: $schema=../docs/scenario.schema.json
scenario: two planes, two failures
description: >-
  Two virtual clusters share three nodes. First a SQL server of shop crashes. That is a failure in one data plane, and blog does not
  notice it. Then the node that holds the lease of shop's table dies, and shop waits until the control plane has moved the lease.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters: { shop: {}, blog: {} }

load:
  orders: { virtual_cluster: shop, workload: kv, clients: 6, rate: 30/s }
  posts: { virtual_cluster: blog, workload: kv, clients: 3, rate: 10/s }

timeline:
  - { at: 2s, id: data-plane, crash_sql_server: { node: n2, virtual_cluster: shop } }
  - { at: 5s, id: control-plane, kill: leaseholder(shop.orders) }

horizon: 15s

expect:
  always: [linearizable(orders), no_lost_writes(orders), linearizable(posts), no_lost_writes(posts)]
  sometimes: [tenant_crashed, lease_acquired]
  before control-plane: { posts.errors: 0 }
  as_written:
    before control-plane: { posts.max: < 50ms }
    overall: { orders.unavailable: < 8s }
    after control-plane: { orders.unavailable: "> 1s" }
