# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the primary key changes under load while nodes die
description: >-
  ALTER PRIMARY KEY builds a hash-sharded primary index, a copy of the secondary index that leads to it, and a unique index on the old key.
  The job's coordinator is killed, and then any node. In the end, the table has the new key, each index has exactly the table's rows, and no write is lost.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

network: { between_zones: 10ms ± 2ms }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 4, rate: 20/s, read_percent: 20, keys: 150, timeout: 20s, until: 10s }

timeline:
  - { at: 1s, id: column, sql: { statement: "ALTER TABLE kv ADD COLUMN zone INT8 NOT NULL DEFAULT 7, ADD UNIQUE (v, k)", virtual_cluster: main } }
  - { after: column, id: key, sql: { statement: "ALTER TABLE kv ALTER PRIMARY KEY USING COLUMNS (zone, k) USING HASH", virtual_cluster: main } }
  - { after: column, wait: 150ms..500ms, id: first, kill: coordinator(schema-change), for: 500ms..1s }
  - { after: first, wait: 500ms..3s, id: second, kill: any_node, for: 500ms..1s }
  # A statement whose node has died may not have been stored. Sent again, it waits for the job and has nothing left to do.
  - { after: second, id: again, sql: { statement: "ALTER TABLE kv ALTER PRIMARY KEY USING COLUMNS (zone, k) USING HASH", virtual_cluster: main } }
  - after: again
    id: done
    sql:
      statement: SELECT index_name, column_name FROM [SHOW INDEXES FROM kv] WHERE seq_in_index = 1 ORDER BY 1
      virtual_cluster: main
      rows: [[kv_k_key, k], [kv_pkey, crdb_internal_k_zone_shard_16], [kv_v_k_key, v]]

horizon: 25s

expect:
  always: [indexes_equal, no_lost_writes(kv), linearizable(kv)]
