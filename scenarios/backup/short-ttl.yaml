# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a slow backup with a TTL of 10 s
description: >-
  Old versions are collected after 10 s, and the backup takes about twice as long. Its protected timestamp holds the collection back
  until it ends. Without one, its later reads would fail below the GC threshold.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { bulkio.backup.file_size: 200 B } }
      copy: { ranges: 1 }
    zone_configs:
      main: { gc.ttlseconds: 10 }

object_store: { latency: 1500ms }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 2, rate: 10/s, read_percent: 0, keys: 40 }

timeline:
  - { at: 7s, id: slow, backup: s3://backups/main }
  - { after: slow, id: back, restore: { from: s3://backups/main, virtual_cluster: copy } }

horizon: 60s

expect:
  always: [restores_equal, no_lost_writes(kv)]
  sometimes: [garbage_collected]
  during slow: { duration: "> 15s", kv.errors: 0 }
