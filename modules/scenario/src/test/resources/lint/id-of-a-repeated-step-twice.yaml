scenario: a single step with the id of a repeated one
clusters: { east: { nodes: 3 } }
load: { kv: { workload: kv } }
timeline:
  - { at: 1s, id: x, pause: n1, for: 1s }
  - { every: 20s, between: [5s, 50s], id: x, slow_cpu: { node: n2, factor: 2 }, for: 1s }
