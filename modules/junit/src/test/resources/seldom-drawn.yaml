scenario: a step that a swarm omits with seeds 1 to 12
clusters: { sim: { nodes: 1 } }
load: { kv: { workload: kv, clients: 1, rate: 20/s, keys: 10 } }
timeline:
  - { id: a, at: 100ms, pause: n1, for: 10ms }
  - { at: 150ms, slow_cpu: { node: n1, factor: 2 }, for: 10ms }
  - { id: d, after: a, pause: n1, for: 10ms }
horizon: 500ms
