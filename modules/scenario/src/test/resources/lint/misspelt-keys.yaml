scenario: typing mistakes
clusters:
  east:
    node: 5
    virtualised: true
    virtual_clusters: { main: { range: 20 } }
netwerk: { within_zone: 1ms }
load:
  kv: { workload: kv, read-percent: 80, concurrency: 4 }
timeline:
  - at: 20s
    crahs: n1
  - at: 30s
    crash: { node: n1 }
  - in: 40s
    drain: { node: n1, shutdwn: true }
  - { at: 41s, unpause: n1 }
  - { at: 42s, recommission: n1 }
