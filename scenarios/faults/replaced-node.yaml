# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a machine is replaced by a new one
description: >-
  A new machine joins, an old node is decommissioned, and its disk is thrown away. Every range has three copies again, so the death of another
  node is survived.

clusters:
  east:
    nodes: 3
    spare_nodes: 1
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

timings: { replicate_queue_interval: 1s }

load:
  kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 50, keys: 20, timeout: 20s }

timeline:
  - { at: 1s, id: new, add_node: n4 }
  - { after: new, id: old, decommission: n3 }
  - { at: 8s, id: gone, wipe: n3 }
  - { at: 9s, id: next, kill: n2 }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [node_joined, replicas_changed, snapshot_sent]
  during old: { duration: < 18s }
  overall: { kv.unavailable: < 10s }
