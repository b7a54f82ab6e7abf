scenario: the length of a pause is compared
clusters: { sim: { nodes: 1, storage: heap } }
load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 10 } }
timeline:
  - { at: 500ms, id: slow, slow_disk: { node: n1, sync: 2ms }, for: 1s }
  - { at: 2s, id: still, pause: n1, for: 1s }
warmup: 0s
horizon: 6s
compare: { timeline.still.for: [2s, 200ms] }
expect: { overall: { kv.max: < 1s } }
