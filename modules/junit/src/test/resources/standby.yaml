scenario: a standby
clusters:
  east: { nodes: 1, storage: heap }
  west: { nodes: 1, storage: heap }
streams: { dr: { from: east.main, to: west.main } }
load: { kv: { cluster: east, workload: kv, clients: 1, rate: 5/s } }
horizon: 60s
expect:
  overall: { dr.rto: < 20s }
