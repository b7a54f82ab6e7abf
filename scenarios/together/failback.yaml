# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: planned failover and failback amid schema changes, splits and faults
clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 3 } } }
  west: { nodes: 3, storage: heap }
streams:
  dr: { from: east.main, to: west.main }
load:
  bank: { cluster: east, workload: bank, clients: 2, rate: 6/s, accounts: 12, max_transfer: 1000000, timeout: 90s }
  lists: { cluster: east, workload: append, clients: 2, rate: 4/s, lists: 6, max_txn_length: 3, timeout: 90s }
  kv: { cluster: east, workload: kv, clients: 2, rate: 6/s, read_percent: 30, keys: 50, timeout: 90s }
timeline:
  - { at: 3s..14s, id: idx, sql: { virtual_cluster: east.main, statement: "CREATE INDEX by_v ON kv (v)" } }
  # No transfer changes an entry of this index, so none repairs what its backfill has missed.
  - { at: 3s..12s, sql: { virtual_cluster: east.main, statement: "CREATE INDEX by_id ON bank (id DESC)" } }
  - { at: 13s..15s, id: col, sql: { virtual_cluster: east.main, statement: "ALTER TABLE bank ADD COLUMN c INT8 NOT NULL DEFAULT 7" } }
  - { every: 3s..6s, between: [2s, 14s], split: east.main.kv }
  - { every: 4s..8s, between: [2s, 14s], split: east.main.bank }
  - { at: 15s, id: away, failover: { stream: dr, planned: true } }
  - { after: away, wait: 0s..3s, id: idx2, sql: { virtual_cluster: west.main, statement: "CREATE INDEX by_b ON bank (balance)" } }
  - { after: away, wait: 1s..3s, id: back, failback: dr }
  - { every: 12s..25s, between: [5s, 70s], kill: any_node, for: 1s..4s }
  - { every: 12s..25s, between: [9s, 70s], pause: any_node, for: 1s..5s }
  - { every: 12s..25s, between: [10s, 70s], partition: [east.any_node, west.any_node], for: 1s..6s }
horizon: auto
max_horizon: 115s
expect:
  always: [linearizable(kv), no_lost_writes(kv), no_lost_writes(bank), bank_total(bank), serializable(lists), linearizable(lists), indexes_equal]
  overall: { dr.lost_writes: 0 }
