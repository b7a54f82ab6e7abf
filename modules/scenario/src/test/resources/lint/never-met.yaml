scenario: demands that no run can meet
clusters:
  east: { nodes: 3 }
load:
  kv: { workload: kv }
timeline:
  - { at: 2s, id: storm, connection_storm: kv }
  - { at: 4s, rollback: { node: n1, version: "25.1", expect_error: "55000" } }
horizon: 20s
expect:
  during storm: { kv.errors: 0 }
