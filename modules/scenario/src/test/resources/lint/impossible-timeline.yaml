scenario: things that cannot happen
horizon: 60s
clusters: { east: { nodes: 5 } }
load:
  kv: { workload: kv, from: 40s, until: 30s }
  late: { workload: kv, from: 70s }
  long: { workload: kv, until: 2m }
timeline:
  - at: 10s
    kill: n1
  - at: 15s
    drain: n1
  - at: 12s
    drain: n2
  - at: 14s
    drain: n2
  - at: 20s
    restart: n3
  - at: 30s
    kill: n3
  - at: 25s
    resume: n4
  - at: 50s
    id: cut
    partition: { between: [[n4], [n5, n4, n5]] }
    for: 20s
  - at: 49s
    heal: cut
  - at: 90s
    restart: n1
