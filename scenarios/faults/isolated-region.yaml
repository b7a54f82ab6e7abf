# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: all nodes of a region are cut off
description: >-
  Each range has one replica in each of three regions, though a region has two zones, so it keeps two. Clients of that region's nodes
  give up and go elsewhere, and are served there once the leases have moved. The control experiment
  stands beside it: a table with two replicas in that region takes no write until the region is back.

clusters:
  east:
    nodes: 6
    regions: [eu-west, us-east, us-west]
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 3 }
    replicas: { main.near: [n1, n2, n4] }

load:
  kv: { workload: kv, clients: 12, rate: 10/s, read_percent: 50, keys: 30, timeout: 3s }
  late: { workload: kv, clients: 6, rate: 20/s, read_percent: 50, keys: 30, from: 9s, until: 14s, timeout: 3s }
  near: { workload: kv, clients: 6, rate: 4/s, read_percent: 0, keys: 6, timeout: 3s }

timeline:
  - { at: 1s, id: away, isolate: region(eu-west), for: 13s }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), no_lost_writes(near)]
  during away: { late.availability: at least 90%, near.unavailable: at least 12s }
  within 4s of away: { kv.errors: 0, near.errors: 0 }
