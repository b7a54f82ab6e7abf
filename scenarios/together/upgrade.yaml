# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a rolling upgrade and a decommission amid backups and schema changes
clusters:
  east:
    nodes: 4
    version: "25.1"
    storage: heap
    virtual_clusters: { main: { ranges: 3, settings: { bulkio.backup.file_size: 512 B } }, copy: { ranges: 1 } }
object_store: { latency: 300ms ± 200ms }
load:
  bank: { workload: bank, clients: 2, rate: 6/s, accounts: 12, max_transfer: 1000000, timeout: 30s, until: 50s }
  lists: { workload: append, clients: 2, rate: 4/s, lists: 6, max_txn_length: 3, timeout: 30s, until: 50s }
  rec: { workload: records, clients: 2, rate: 6/s, rows: 12, timeout: 30s, until: 50s }
timeline:
  - { at: 2s, id: up, upgrade_binary: { node: [n1, n2, n3], version: "25.2" } }
  - { at: 2s..20s, id: out, decommission: n4 }
  - { at: 2s..15s, id: idx, sql: { virtual_cluster: main, statement: "CREATE INDEX by_b ON bank (balance)" } }
  # No transfer changes an entry of this index, so none repairs what its backfill has missed.
  - { at: 2s..15s, sql: { virtual_cluster: main, statement: "CREATE INDEX by_id ON bank (id DESC)" } }
  - { at: 2s..25s, id: col, sql: { virtual_cluster: main, statement: "ALTER TABLE bank ADD COLUMN c INT8 NOT NULL DEFAULT 7" } }
  - { at: 2s..10s, id: full, backup: s3://b/main }
  - { after: full, wait: 1s..8s, id: inc, backup: { into: s3://b/main, incremental: true } }
  # A cluster restore is refused until the upgrade is finalized.
  - { when: all_binaries(25.2), wait: 25s, id: sys, finalize: { virtual_cluster: system, version: "25.2" } }
  - { after: sys, id: final, finalize: { virtual_cluster: copy, version: "25.2" } }
  - { after: final, id: r, restore: { from: s3://b/main, virtual_cluster: copy } }
  - { after: r, sql: { virtual_cluster: copy, statement: "SELECT sum(balance) FROM bank", rows: [[2400000000]] } }
  - { every: 3s..6s, between: [2s, 30s], split: main.bank }
  - { every: 10s..20s, between: [4s, 40s], pause: any_node, for: 1s..4s }
  - { every: 10s..20s, between: [6s, 40s], crash_sql_server: { node: any_node } }
horizon: auto
max_horizon: 180s
expect:
  always: [version_order, no_lost_writes(bank), bank_total(bank), serializable(lists), rows_consistent(rec), indexes_equal, restores_equal, zones_obeyed]
