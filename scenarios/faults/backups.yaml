# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: backups and restores under random faults and splits
description: >-
  A chain of backups is taken while nodes die, pause and are cut off, the object store fails and tables split. Two restores run
  under the same faults. Each must equal the source at its backup's time, and keep the total of a bank whose transfers span ranges.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { bulkio.backup.file_size: 256 B } }
      early: { ranges: 1 }
      late: { ranges: 1 }

object_store: { latency: 100ms ± 80ms }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 2, rate: 15/s, read_percent: 0, keys: 30, timeout: 20s, until: 14s }
  records: { virtual_cluster: main, workload: records, clients: 2, rate: 10/s, read_percent: 0, rows: 20, timeout: 20s, until: 14s }
  bank: { virtual_cluster: main, workload: bank, clients: 2, rate: 10/s, accounts: 10, timeout: 20s, until: 14s }

timeline:
  - { at: 0s, sql: { virtual_cluster: main, statement: "ALTER TABLE bank SPLIT AT VALUES (3), (6)" } }
  - { at: 2s, id: full, backup: s3://backups/main }
  - { every: 2s..4s, between: [4s, 12s], id: more, backup: { into: s3://backups/main, incremental: true, just_before_write: true } }
  - { after: full, wait: 1s..4s, id: first, restore: { from: s3://backups/main, virtual_cluster: early } }
  - { after: more, id: second, restore: { from: s3://backups/main, virtual_cluster: late } }
  - { at: 44s, sql: { virtual_cluster: early, statement: SELECT sum(balance) FROM bank, rows: ["10000"] } }
  - { after: second, wait: 10s, sql: { virtual_cluster: late, statement: SELECT sum(balance) FROM bank, rows: ["10000"] } }
  - { every: 5s..12s, between: [2500ms, 16s], id: dies, kill: any_node, for: 200ms..3s }
  - { every: 8s..18s, between: [7s, 16s], id: powerless, power_off: any_node, for: 200ms..3s }
  - { every: 6s..15s, between: [5s, 16s], id: still, pause: any_node, for: 100ms..5s }
  - { every: 6s..15s, between: [9s, 16s], id: apart, partition: { between: [[any_node], [others]] }, for: 1s..5s }
  - { every: 8s..18s, between: [4s, 16s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-150ms, 100ms, 350ms] } }, for: 1s..4s }
  - { every: 8s..18s, between: [6s, 16s], id: fails, crash_sql_server: { node: any_node } }
  - { every: 4s..10s, between: [2300ms, 16s], id: outage, object_store_outage: {}, for: 100ms..2s }
  - { every: 2s..5s, between: [3s, 16s], id: moves, transfer_lease: { range: main.kv, to: { one_of: [n1, n2, n3] } } }
  - { every: 2s..5s, between: [1s, 16s], id: splits, split: main.kv }

horizon: 45s

expect:
  always: [raft_safety, tenant_isolation, restores_equal, no_lost_writes(kv), bank_total(bank)]
  sometimes: [range_split, event(txn.staged)]
  during second: { duration: < 30s }
