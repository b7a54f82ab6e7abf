# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a chain of backups and an interrupted restore, for mutants
description: >-
  Rows are deleted between a full backup and an incremental one, and a write lies right after the full one's time. The files of the
  restore finish out of order, and its coordinator is killed among them.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { bulkio.backup.file_size: 200 B } }
      copy: { ranges: 1 }

object_store: { latency: 100ms ± 95ms }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 2, rate: 40/s, read_percent: 0, keys: 1000, until: 1500ms }
  records: { virtual_cluster: main, workload: records, clients: 2, rate: 30/s, read_percent: 0, rows: 10, until: 3s }

timeline:
  - { at: 1s, id: full, backup: { into: s3://backups/main, just_before_write: true } }
  - { at: 3s, id: more, backup: { into: s3://backups/main, incremental: true } }
  - { after: more, id: back, restore: { from: s3://backups/main, virtual_cluster: copy } }
  - { after: more, wait: 900ms..1400ms, kill: coordinator(restore), for: 200ms }

warmup: 0s
horizon: 20s

expect:
  always: [restores_equal]
