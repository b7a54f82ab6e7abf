scenario: a pause of 50 ms at the end of a fault, and one of 3 s
clusters: { east: { nodes: 3, storage: heap } }
load: { kv: { workload: kv, clients: 3, rate: 20/s } }
timeline:
  - { at: 1s, id: begin, slow_cpu: { node: n3, factor: 2 }, for: 3s }
  - { at: 1s, id: other, mark: other }
  - { at: 1s, id: more, mark: more }
  - { after: begin, id: harmless, pause: n1 }
  - { at: 4050ms, id: goes-on, resume: n1 }
  - { at: 5s, id: third, mark: third }
  - { at: 7s, id: culprit, pause: n2, for: 3s }
horizon: 11s
expect: { overall: { kv.max: < 1s } }
