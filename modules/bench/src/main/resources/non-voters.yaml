scenario: two of five replicas stop voting
description: >-
  The three voters are in three regions, so a non-voter in the leader's region acknowledges a write
  long before a second voter has it. No replica moves, so no learner takes part.

clusters:
  east:
    nodes: 5
    regions: [a, b, c]
    replication: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

load:
  kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 20, keys: 20 }

timeline:
  - at: 1s
    sql: { virtual_cluster: main, statement: "ALTER TABLE kv CONFIGURE ZONE USING num_replicas = 5, num_voters = 3" }

horizon: 10s

expect:
  always: [raft_safety, single_leaseholder, no_lost_writes(kv), zones_obeyed]
