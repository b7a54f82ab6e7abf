# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the system's upgrade is rolled back
description: >-
  All nodes run 25.2 for a while, with the finalization held back, and then return to 25.1. The virtual cluster keeps its version and
  all its data, including what it wrote under the new binary, and no migration has run.

clusters:
  east:
    nodes: 3
    version: "25.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    settings: { cluster.preserve_downgrade_option: "25.1" }

timings: { start: 200ms }

load:
  kv: { workload: kv, clients: 3, rate: 6/s, read_percent: 50, keys: 20, timeout: 20s }

timeline:
  - { at: 1s, id: table, sql: { virtual_cluster: main, statement: CREATE TABLE notes (id INT PRIMARY KEY) } }
  - { after: table, id: new, upgrade_binary: { node: all_nodes, version: "25.2" } }
  - { after: new, id: write, sql: { virtual_cluster: main, statement: "INSERT INTO notes VALUES (1), (2)" } }
  - { after: write, wait: 35s, id: old, rollback: { node: all_nodes, version: "25.1" } }
  - { after: old, id: data, sql: { virtual_cluster: main, statement: SELECT id FROM notes ORDER BY id, rows: ["1", "2"] } }
  - { after: data, id: version, sql: { virtual_cluster: main, statement: SHOW CLUSTER SETTING version, rows: ["25.1"] } }
  - { after: version, id: jobs, sql: { virtual_cluster: main, statement: "SELECT count(*) FROM [SHOW JOBS]", rows: ["0"] } }

warmup: 0s
horizon: 90s
strict: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv), linearizable(kv)]
