# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a link of half the write rate
description: >-
  What is lost if 5 MB/s of writes are replicated over 20 Mbit/s? The link carries half of them, and the replicated time falls
  further behind. Here the primary is lost after two minutes; docs/drills.md has the command for an hour.

clusters:
  east: { storage: heap, virtual_clusters: { main: { ranges: 6 } } }
  west: { storage: heap }

network: { between_clusters: 30ms ± 3ms }

streams:
  dr: { from: east.main, to: west.main, starts_complete: true }

load:
  app: { cluster: east, workload: kv, clients: 2, rate: 5/s, read_percent: 0, value_size: 1MB, declared: true }

timeline:
  - { at: 0s, id: narrow, slow_network: { from: east.all_nodes, to: west.all_nodes, bandwidth: 20Mbit/s } }
  - { at: 2m, id: lost, power_off: east.all_nodes }
  - { after: lost, wait: 5s, id: switch, failover: dr }

horizon: 150s

strict: true

expect:
  always: [standby_equal]
  overall: { dr.rpo: "> 1m", dr.rto: < 30s }
