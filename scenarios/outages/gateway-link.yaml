# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: one gateway cannot reach the leaseholder, everybody else can
description: >-
  Nothing is wrong with the range, so no lease moves. Up to 23.2 the clients of that gateway hang until the link is back. From
  24.1 on it sends their requests to another replica, which passes them on, as soon as the heartbeats of the RPC layer have
  ended the connection, after 6 to 7 s (cockroachdb/cockroach#93501, #118943, #120073, PR#117340).

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas:
      main.kv: { nodes: [n1, n2, n3], lease: n1 }

load:
  kv: { workload: kv, clients: 10, rate: 50/s, read_percent: 50, keys: 100, timeout: 60s }

timeline:
  - { at: 5s, id: cut, partition: { between: [n1, n5] }, for: 25s }

horizon: 40s

compare: { clusters.east.version: ["23.2", "24.1"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall: { kv.errors: 0 }
  during cut with version=23.2: { proxied: 0 }
  during cut with version=24.1: { kv.max: < 8s }
  as_written:
    during cut with version=23.2: { kv.max: at least 20s }
    during cut with version=24.1: { proxied: at least 50 }
