# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: full and incremental backups under load
description: >-
  Clients insert, update and delete rows while a full backup and two incremental ones are taken. A backup reads at one timestamp and
  blocks no writer. The restore into a second virtual cluster must equal the source at the time of the last backup.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }
      copy: { ranges: 1 }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 4, rate: 100/s, read_percent: 20, keys: 200 }
  records: { virtual_cluster: main, workload: records, clients: 4, rate: 40/s, read_percent: 10, rows: 40 }

timeline:
  - { at: 3s, id: full, backup: s3://backups/main }
  - { at: 5s, id: first, backup: { into: s3://backups/main, incremental: true, just_before_write: true } }
  - { at: 7s, id: second, backup: { into: s3://backups/main, incremental: true } }
  - { at: 9s, id: back, restore: { from: s3://backups/main, virtual_cluster: copy } }

horizon: 12s

expect:
  always: [tenant_isolation, restores_equal, no_lost_writes(kv), rows_consistent(records)]
  during full: { duration: < 1s }
  during back: { duration: < 1s }
  overall: { kv.errors: 0, kv.max: < 50ms }
