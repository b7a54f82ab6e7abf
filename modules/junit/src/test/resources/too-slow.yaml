scenario: too slow
clusters: { sim: { nodes: 1, replication: 1, virtual_clusters: { main: { ranges: 1 } } } }
load:
  kv: { workload: kv, clients: 1, rate: 20/s, keys: 10 }
horizon: 500ms
compare: { load.kv.keys: [10, 20] }
expect:
  overall: { kv.p99: < 1us }
