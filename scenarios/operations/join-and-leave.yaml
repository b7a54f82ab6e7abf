# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a sixth node joins, and another one leaves
description: >-
  A sixth machine joins a cluster of five under load. Then n2 is decommissioned: its replicas, those of the system's ranges
  among them, which have one on every node, go to the others, and it has left the cluster.

clusters:
  east:
    nodes: 5
    spare_nodes: 1
    version: "25.4"
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

load:
  kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 50, keys: 100 }

timeline:
  - at: 10s
    id: join
    add_node: n6
  - at: 20s
    id: leave
    decommission: n2

horizon: auto
max_horizon: 180s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv)]
  sometimes: [node_joined, replicas_changed, snapshot_sent]
  during join: { duration: < 2s, kv.errors: 0 }
  during leave: { kv.errors: 0 }
  # A node looks through its ranges within a second and then each minute, and one whose lease keeps moving may be missed several times.
  as_written:
    during leave: { duration: < 150s }
