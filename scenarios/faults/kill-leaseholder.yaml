# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the leaseholder's process is killed
description: >-
  The table's only range is unavailable until another node holds its lease; what was acknowledged stays. How long that
  takes follows from the kind of lease: an epoch lease (24.1) ends when the dead node's liveness record has run out and
  its epoch was raised, 3.03 to 7.20 s after the crash; a leader lease (25.2) when its store's support has run out and a
  new leader is elected, 2.04 to 6.70 s. Some of each run's clients are connected to the dead node and move.

clusters:
  east:
    nodes: 5
    version: "24.1"
    virtual_clusters:
      main: { ranges: 1 }
    # Away from the node that serves the liveness range: its death would make the outage that of two leases.
    replicas: { main.kv: [n5, n1, n3] }

load:
  # One operation a second each: whenever the range is back, somebody is about to ask.
  kv: { workload: kv, clients: 50, rate: 50/s, read_percent: 50, keys: 200, timeout: 20s }

timeline:
  - at: 5s
    id: crash
    kill: { node: leaseholder(main.kv) }
    for: 15s

horizon: 32s

compare: { clusters.east.version: ["24.1", "25.2"] }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_acquired, lease_expired, leader_changed, session_moved]
  before: { kv.errors: 0 }
  overall with version=24.1: { epoch_bumped: at least 1 }
  during crash with version=24.1: { kv.unavailable: < 7.2s }
  overall with version=25.2: { kv.unavailable: at least 2s, epoch_bumped: 0 }
  during crash with version=25.2: { kv.unavailable: < 6.7s }
  within 5s of crash: { kv.errors: 0, kv.p95: < 2x before }
  as_written:
    before: { kv.p99: < 20ms }
    within 5s of crash: { kv.p99: < 2x before }
    overall with version=24.1: { kv.unavailable: at least 3s }
