scenario: a drained node is killed, and later one that is not drained
clusters: { east: { nodes: 3, storage: heap, replicas: { main.kv: [n2, n1, n3] } } }
load: { kv: { workload: kv, clients: 3, rate: 20/s } }
timeline:
  - { at: 1s, id: careful, drain: n2 }
  - { after: careful, id: harmless, kill: n2, for: 1s }
  - { at: 18s, id: culprit, kill: leaseholder(main.kv) }
horizon: 24s
expect: { overall: { kv.max: < 1s } }
