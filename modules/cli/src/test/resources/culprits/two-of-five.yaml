# stays: nodes: 5
scenario: two of five are cut off, one has the lease
clusters: { east: { nodes: 5, storage: heap, replication: 5, replicas: { main.kv: [n1, n3, n4, n2, n5] } } }
load: { kv: { workload: kv, clients: 5, rate: 20/s, read_percent: 0 } }
timeline:
  - { at: 2s, id: culprit, kill: [n1, n2] }
horizon: 12s
expect: { overall: { kv.unavailable: < 2s } }
