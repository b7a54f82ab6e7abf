scenario: steps that something else names
clusters: { sim: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 10 } }
timeline:
  - { id: busy, at: 100ms, slow_cpu: { node: n3, factor: 2 } }
  - { id: over, at: 300ms, heal: busy }
  - { id: slow, at: 400ms, slow_disk: { node: n1, sync: 2ms }, for: 100ms }
  - { id: dies, after: slow, kill: n2, for: 1s }
  - { id: late, at: 2s, mark: here }
from: { mark: here, seed: 7 }
warmup: 0s
horizon: 3s
expect:
  during busy: { kv.errors: 0 }
