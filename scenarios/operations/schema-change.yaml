# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: an index and a column are added under load while nodes die
description: >-
  Each change is a job that takes the table through delete-only and write-only versions, and waits for the descriptor leases on each.
  The coordinator of the first job is killed, and takes the job up again when it restarts. The second change queues behind it, and any node is killed
  while that runs. In the end, the index has exactly the table's rows, and each row has the new column.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

network: { between_zones: 10ms ± 2ms }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 6, rate: 30/s, read_percent: 10, keys: 400, timeout: 20s, until: 10s }

timeline:
  - { at: 2s, id: index, sql: { statement: "CREATE INDEX by_v ON kv (v)", virtual_cluster: main } }
  - { at: 2100ms..2500ms, id: first, kill: coordinator(schema-change), for: 500ms..1s }
  - { after: first, id: column, sql: { statement: "ALTER TABLE kv ADD COLUMN IF NOT EXISTS c INT8 NOT NULL DEFAULT 7", virtual_cluster: main } }
  - { after: first, wait: 500ms..3s, id: second, kill: any_node, for: 500ms..1s }
  # A statement whose node has died may not have been stored, so it is sent again.
  - { after: second, id: again, sql: { statement: "ALTER TABLE kv ADD COLUMN IF NOT EXISTS c INT8 NOT NULL DEFAULT 7", virtual_cluster: main } }
  - after: again
    id: done
    sql:
      statement: SELECT DISTINCT c, (SELECT count(*) FROM pg_index WHERE indisvalid AND NOT indisprimary) FROM kv
      virtual_cluster: main
      rows: [[7, 1]]

horizon: 25s

expect:
  always: [indexes_equal, no_lost_writes(kv), linearizable(kv)]
