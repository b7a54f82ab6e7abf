# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: three times the capacity for 30 seconds
description: >-
  Three nodes with one slow core each can serve about 100 statements a second, and are asked for 300, half of them by the system virtual cluster.
  Statements wait for seconds. Liveness, Raft and the SQL servers' heartbeats bypass the queue, so no lease and no session is lost.

clusters:
  east:
    nodes: 3
    cores: 1
    version: "24.1" # epoch leases, which depend on node liveness
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }

load:
  app: { workload: kv, virtual_cluster: main, clients: 300, rate: 150/s, read_percent: 95, keys: 1000, timeout: 60s }
  ops: { workload: kv, virtual_cluster: system, clients: 300, rate: 150/s, read_percent: 95, keys: 1000, timeout: 60s }

timeline:
  - { at: 5s, id: overload, slow_cpu: { node: [n1, n2, n3], factor: 100 }, for: 30s }

horizon: 37s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(app)]
  during overload: { heartbeat_failed: 0, lease_expired: 0, lease_acquired: 0, session_closed: 0 }
  overall: { app.errors: 0, ops.errors: 0 }
  as_written:
    during overload: { app.p50: "> 3s" }
