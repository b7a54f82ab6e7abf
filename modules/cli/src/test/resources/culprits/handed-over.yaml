scenario: a kill of a node whose lease was moved, and a slow disk
clusters: { east: { nodes: 3, storage: heap, replicas: { main.kv: [n2, n1, n3] }, virtual_clusters: { main: { ranges: 1 } } } }
load: { kv: { workload: kv, clients: 3, rate: 20/s } }
timeline:
  - { at: 1s, id: begin, mark: begin }
  - { at: 1s, id: careful, transfer_lease: { range: main.kv, to: n1 } }
  - { at: 3s, id: harmless, kill: n2, for: 1s }
  - { at: 12s, id: culprit, slow_disk: { node: all_nodes, sync: 2s }, for: 2s }
horizon: 15s
expect: { overall: { kv.max: < 1s } }
