scenario: one node dies
clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 3 } } }
load:
  kv: { workload: kv, clients: 8, rate: 100/s, keys: 200 }
timeline:
  - { at: 10s, kill: n2, for: 10s }
horizon: 40s
expect:
  always: [raft_safety, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
