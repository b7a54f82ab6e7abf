# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the old leader is behind a bridge
description: >-
  Four nodes see one in the middle, and the leader sees no other. It keeps no quorum and steps down. With leader leases (25.2) its lease
  ends with that, and one election is enough; with plain Raft nobody serves until the heal. An epoch lease (24.1) lives on, as its
  holder reaches the liveness range: the new leader hands leadership back to it again and again, and it can never win. That comes of
  the rule that leadership follows the lease; no public report of it is known to us. Sources:
  decentralizedthoughts.github.io, 12 December 2020, "Raft does not guarantee liveness in the face of network faults";
  databendlabs/openraft#2080.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    replication: 5
    virtual_clusters:
      main: { ranges: 1 }
    replicas:
      main.kv: { nodes: [n1, n2, n3, n4, n5], lease: n1 }
      system.liveness: { nodes: [n1, n2, n3, n4, n5], lease: n3 }

load:
  kv: { workload: kv, clients: 10, rate: 24/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { at: 5s, id: bridge, partition: { between: [n1, n2, [n4, n5]] }, for: 30s }

horizon: 42s

compare: { clusters.east.version: ["24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during bridge with version=25.2: { kv.unavailable: < 12s, kv.errors: 0 }
  within 4s of bridge: { kv.errors: 0 }
  as_written:
    during bridge with version=25.2: { leader_stepped_down: at least 1, leader_changed: < 20 }
    during bridge with version=24.1: { kv.write.p50: "> 1s" }
