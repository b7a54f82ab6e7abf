# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: every machine is replaced within seconds
description: >-
  Three nodes join and the three founders leave, all at once: each range changes all its members, one after another, and its lease moves on
  before its holder goes. Clients notice little: the balancer may send one from a node that drains to one that was drained just before.

clusters:
  east:
    nodes: 3
    spare_nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    # By default a drained node lets such a client wait until that gives up, two seconds at each.
    settings: { server.controller.mux_virtual_cluster_wait.timeout: 0s }

timings: { replicate_queue_interval: 1s }

load:
  kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 50, keys: 20, timeout: 20s }

timeline:
  - { at: 1s, id: come, add_node: [n4, n5, n6] }
  - { after: come, id: go, decommission: [n1, n2, n3] }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [node_joined, replicas_changed, snapshot_sent]
  during go: { duration: < 18s }
  overall: { kv.errors: < 5, kv.max: < 1s, replicas_changed: at least 10 }
