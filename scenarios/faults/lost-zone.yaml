# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: all nodes of a zone die
description: >-
  Each range has one replica in each of three zones, so it keeps two: operations wait until its lease is another's, and no longer.
  The control experiment stands beside it: a table with two replicas in that zone takes no write until the zone is back.

clusters:
  east:
    nodes: 6
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }
    replicas: { main.near: [n1, n2, n4] }

load:
  kv: { workload: kv, clients: 12, rate: 20/s, read_percent: 50, keys: 30, timeout: 9s }
  near: { workload: kv, clients: 6, rate: 4/s, read_percent: 0, keys: 6, timeout: 9s }

timeline:
  - { at: 1s, id: lost, kill: zone(us-east-a), for: 10s }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), no_lost_writes(near)]
  during lost: { near.unavailable: at least 9s }
  as_written:
    # Where support is asked for late, a lease may go just before the horizon.
    within 1s of lost: { kv.errors: 0, near.errors: 0 }
    # A lease that is handed to one of the dead meanwhile costs six seconds more.
    during lost: { kv.max: < 8s }
