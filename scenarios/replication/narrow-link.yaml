# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the link between the clusters carries less than the clients write
description: >-
  For a minute the link between the clusters carries about a third of the writes. The lag grows, the primary's clients are as fast as
  before, and the standby catches up when the link is wide again.

clusters:
  east: { nodes: 3, storage: heap }
  west: { nodes: 3, storage: heap }

network: { between_clusters: 30ms ± 3ms }

streams:
  dr: { from: east.main, to: west.main }

load:
  kv: { cluster: east, workload: kv, clients: 4, rate: 20/s, read_percent: 0, keys: 200, value_size: 1500B }

timeline:
  - { at: 40s, id: narrow, slow_network: { from: east.all_nodes, to: west.all_nodes, bandwidth: 10KiB/s }, for: 60s }

horizon: 180s

expect:
  before narrow: { dr.lag: < 32s }
  during narrow: { dr.lag: "> 40s", kv.errors: 0, kv.p50: < 1.2x before }
  within 50s of narrow: { dr.lag: < 32s }
