# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: two clusters, and what happens to one is nothing to the other
description: >-
  Clusters east and west stand in the same region, and their nodes, virtual clusters and ranges have the same names and
  numbers. East loses a leaseholder and later all its nodes, which its own clients feel and those of west do not.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }
  west:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

network: { between_clusters: 20ms ± 2ms }

load:
  orders: { cluster: east, workload: kv, clients: 4, rate: 15/s, read_percent: 50, keys: 100 }
  reports: { cluster: west, workload: kv, clients: 4, rate: 15/s, read_percent: 50, keys: 100 }

timeline:
  - at: 5s
    id: outage
    kill: leaseholder(east.main.orders)
    for: 10s
  - at: 18s
    kill: [east.n1, east.n2, east.n3]
    for: 3s

horizon: 28s

lockstep: true

expect:
  always: [cluster_isolation, no_lost_writes(orders), no_lost_writes(reports)]
  sometimes: [epoch_bumped]
  before outage: { orders.errors: 0, reports.errors: 0 }
  during outage for east.main: { orders.unavailable: "> 1s" }
  # A node that asks late for support may lose it until its next request.
  overall: { reports.errors: 0, reports.unavailable: < 2s }
  as_written:
    overall: { reports.unavailable: < 500ms }
