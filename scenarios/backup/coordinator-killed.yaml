# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the coordinator is killed in a backup and in a restore
description: >-
  A job is a row, so it outlives its node. The backup's coordinator stays down, and another node adopts the job when the dead node's SQL
  instance has expired. The restore's coordinator restarts, and takes its job up again. Both continue from their last checkpoint.
  Small files and a narrow object store make each job last a few seconds.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { bulkio.backup.file_size: 256 B } }
      copy: { ranges: 1 }

object_store: { bandwidth: 1KiB/s }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 2, rate: 40/s, read_percent: 0, keys: 40, timeout: 20s, until: 6s }

timeline:
  - { at: 4s, id: save, backup: s3://backups/main }
  - { at: 5500ms, id: first, kill: coordinator(backup), for: 42s }
  - { after: save, id: back, restore: { from: s3://backups/main, virtual_cluster: copy } }
  - { after: save, wait: 5s, id: second, kill: coordinator(restore), for: 1s }

horizon: 78s

expect:
  always: [restores_equal, no_lost_writes(kv)]
  sometimes: [job_adopted]
  overall: { count(job.started): 4 }
  during save: { duration: < 55s }
  during back: { duration: < 25s }
