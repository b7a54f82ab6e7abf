scenario: a blip that the percentile allows, and a slow disk
clusters: { east: { nodes: 3, storage: heap } }
load: { kv: { workload: kv, clients: 3, rate: 20/s, read_percent: 0 } }
timeline:
  - { at: 1500ms, id: harmless, pause: all_nodes, for: 300ms }
  - { at: 5s, id: culprit, slow_disk: { node: all_nodes, sync: 300ms }, for: 3s }
horizon: 10s
expect: { overall: { kv.p90: < 100ms } }
