# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: every node reaches its neighbours alone
description: >-
  Each of five nodes has a majority around it, and no two the same. Whoever leads can go on leading, and nobody else may become leader
  again and again: replicas ask whether they could win before they stand for election.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    replication: 5
    virtual_clusters:
      main: { ranges: 1 }
    # Neighbours. A holder that does not reach the liveness range loses its epoch lease, until its heartbeats go by way of another
    # node: 4 s without service, which is what outages/lease-liveness-link is about.
    replicas:
      main.kv: { nodes: [n1, n2, n3, n4, n5], lease: n1 }
      system.liveness: { nodes: [n1, n2, n3, n4, n5], lease: n2 }

load:
  kv: { workload: kv, clients: 10, rate: 40/s, read_percent: 50, keys: 20, timeout: 30s }

timeline:
  - { at: 2s, id: ring, partition_ring: all_nodes, for: 12s }

warmup: 0s
horizon: 18s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [proxied]
  # Who asks across a cut link waits until that connection is given up, and then goes by way of a neighbour of the leaseholder.
  overall: { kv.errors: 0, kv.max: < 8s }
  as_written:
    # With the leases where they are put: see above.
    during ring: { kv.unavailable: < 1s, leader_changed: < 10 }
    overall: { kv.max: at least 2s }
