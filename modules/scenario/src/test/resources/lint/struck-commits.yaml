scenario: faults of commits with mistakes
clusters:
  east: { nodes: 3 }
load:
  kv: { workload: kv }
timeline:
  - { at: 1s, lose_commit_reply: kw }
  - { at: 2s, fail_commit: { tabel: kv } }
  - { at: 3s, ambiguous_commit: { table: "" } }
  - { at: 4s, drop_before_commit: { node: n1 } }
  - { at: 5s, ambiguous_rollback: [kv] }
  - { at: 6s, fail_first_write: kv, for: 0s }
horizon: 10s
