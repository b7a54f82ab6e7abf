# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the old leader is behind a bridge
description: >-
  Two nodes on each side see one in the middle, and not each other. The leader keeps no quorum and steps down, the node in
  the middle is the only one that can win, and does so once. Without pre-vote terms climb without an end. Sources:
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
    replicas: { main.kv: [n1, n2, n3, n4, n5] }

load:
  kv: { workload: kv, clients: 10, rate: 50/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { at: 5s, id: bridge, partition: { between: [[n1, n2], [n4, n5]] }, for: 30s }

horizon: 42s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during bridge: { kv.unavailable: < 12s }
  within 4s of bridge: { kv.errors: 0 }
  as_written:
    during bridge: { leader_changed: < 20 }
