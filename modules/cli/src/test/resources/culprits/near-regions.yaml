# stays: between_regions: 2ms
scenario: near regions, and a slow disk
clusters: { east: { nodes: 3, storage: heap, regions: [a, b, c] } }
network: { between_regions: 2ms }
load: { kv: { workload: kv, clients: 3, rate: 20/s, read_percent: 0 } }
timeline:
  - { at: 3s, id: culprit, slow_disk: { node: all_nodes, sync: 300ms }, for: 1s }
horizon: 6s
expect: { overall: { kv.max: < 100ms } }
