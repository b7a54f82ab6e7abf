# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a node joins and gets its share of replicas
description: >-
  A fourth node joins three that hold 25 ranges each. The leaseholders move replicas to it, one a second, until its count is
  close to the mean. Then the moves stop.

clusters:
  east:
    nodes: 3
    spare_nodes: 1
    zones_per_region: 1
    storage: heap
    virtual_clusters:
      main: { ranges: 18 }

load:
  kv: { workload: kv, clients: 4, rate: 10/s, read_percent: 50, keys: 100 }

timeline:
  - at: 5s
    id: join
    add_node: n4

horizon: 65s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv)]
  sometimes: [node_joined, snapshot_sent]
  overall: { kv.errors: 0 }
  as_written:
    before join: { replicas_changed: 0 }
    # A move sends one snapshot. Moves stop when source and target are within 2 of their mean, rounded outwards: 20 and 15 at worst.
    after join: { snapshot_sent: at least 15 }
    overall: { snapshot_sent: at most 20 }
    within 35s of join: { replicas_changed: 0, lease_transferred: 0 }
