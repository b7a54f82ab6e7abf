# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: backups on both sides of an unplanned failover, amid schema changes
clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 2, settings: { bulkio.backup.file_size: 512 B } } } }
  west: { nodes: 3, storage: heap, virtual_clusters: { one: { ranges: 1 }, two: { ranges: 1 } } }
streams:
  dr: { from: east.main, to: west.main }
object_store: { latency: 100ms ± 80ms }
load:
  bank: { cluster: east, workload: bank, clients: 2, rate: 6/s, accounts: 12, until: 50s }
  rec: { cluster: east, workload: records, clients: 2, rate: 6/s, rows: 12, read_percent: 10, until: 50s }
  kv: { cluster: east, workload: kv, clients: 2, rate: 6/s, read_percent: 0, keys: 50, until: 50s }
timeline:
  - { at: 4s..6s, id: idx, sql: { virtual_cluster: east.main, statement: "CREATE INDEX by_v ON kv (v)" } }
  - { at: 4s..6s, id: full, backup: { virtual_cluster: east.main, into: s3://b/east, revision_history: true } }
  - { at: 8s..10s, id: col, sql: { virtual_cluster: east.main, statement: "ALTER TABLE bank ADD COLUMN c INT8 NOT NULL DEFAULT 7" } }
  - { after: full, wait: 2s..5s, id: inc, backup: { virtual_cluster: east.main, into: s3://b/east, incremental: true, revision_history: true } }
  - { after: inc, id: r1, restore: { virtual_cluster: west.one, from: s3://b/east } }
  - { every: 3s..6s, between: [2s, 20s], split: east.main.bank }
  - { at: 32s, id: switch, failover: { stream: dr, to: 4s..11s } }
  - { after: switch, wait: 0s..3s, id: full2, backup: { virtual_cluster: west.main, into: s3://b/west } }
  - { after: full2, id: r2, restore: { virtual_cluster: west.two, from: s3://b/west } }
  - { after: r2, sql: { virtual_cluster: west.two, statement: "SELECT sum(balance) FROM bank", rows: [[12000]] } }
  - { every: 12s..25s, between: [5s, 45s], kill: any_node, for: 1s..4s }
  - { every: 12s..25s, between: [4s, 45s], pause: any_node, for: 1s..5s }
horizon: 65s
expect:
  always: [bank_total(bank), indexes_equal, restores_equal]
