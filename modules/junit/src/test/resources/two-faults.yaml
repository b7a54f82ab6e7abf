scenario: two faults
clusters: { sim: { nodes: 3, virtual_clusters: { main: { ranges: 1 } } } }
load:
  kv: { workload: kv, clients: 1, rate: 10/s, keys: 10 }
timeline:
  - { id: p, at: 100ms, pause: n1, for: 100ms }
  - { id: q, at: 300ms, isolate: n2, for: 100ms }
horizon: 1s
