scenario: paths that mean one place, and a label of two choices
clusters: { east: { nodes: 3 } }
load: { kv: { workload: kv, clients: 4, rate: 40/s } }
horizon: 3s
compare: { virtualized: [true], clusters.east.nodes: [3, 4], nodes: [5] }
expect:
  with virtualized=true,east.nodes=7: { kv.errors: 0 }
