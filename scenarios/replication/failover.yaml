# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the primary is lost, and the standby takes over
clusters:
  east: { nodes: 3, storage: heap }
  west: { nodes: 3, storage: heap }
streams:
  dr: { from: east.main, to: west.main }
load:
  orders: { cluster: east, workload: kv, clients: 8, rate: 100/s }
timeline:
  - { at: 60s, id: lost, power_off: east.all_nodes }
  - { after: lost, wait: 5s, id: switch, failover: dr }
horizon: 90s
expect:
  overall: { dr.rpo: < 32s, dr.rto: < 60s, dr.lost_writes: "> 0" }
  before lost: { dr.lag: < 32s }
  after switch: { orders.errors: 0 }
