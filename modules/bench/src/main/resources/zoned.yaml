scenario: a table is sent to one region
description: Diversity alone would keep a replica in each region.

clusters:
  east:
    nodes: 6
    regions: [us-east, us-west]
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

load:
  kv: { workload: kv, clients: 2, rate: 5/s, keys: 20 }

timeline:
  - at: 1s
    sql: { virtual_cluster: main, statement: "ALTER TABLE kv CONFIGURE ZONE USING constraints = '[+region=us-west]'" }

horizon: 30s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), zones_obeyed]
