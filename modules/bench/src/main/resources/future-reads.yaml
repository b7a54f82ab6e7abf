# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a lease changes after a read in the future, for mutants
description: >-
  A transaction counts the rows of a regional table, and commits the count to a global one, further ahead than a failover takes.
  Later leaseholders of the regional table must write above that commit.

clusters:
  east:
    nodes: 3
    storage: heap
    settings: { kv.closed_timestamp.lead_for_global_reads_override: 12s }

setup: [schema.sql]

files:
  schema.sql: |
    CREATE TABLE counts (seen INT8);
    CREATE TABLE events (client INT8);
    ALTER TABLE counts CONFIGURE ZONE USING global_reads = true;
  count.sql: INSERT INTO counts SELECT count(*) FROM events
  add.sql: INSERT INTO events VALUES (:client_id)

load:
  counters: { workload: sql, clients: 3, rate: 6/s, from: 1s, until: 1500ms, timeout: 30s, scripts: { count.sql: 1 } }
  early: { workload: sql, clients: 6, rate: 6/s, from: 3s, until: 3800ms, timeout: 30s, scripts: { add.sql: 1 } }
  late: { workload: sql, clients: 8, rate: 1/s, from: 4s, until: 12s, timeout: 30s, scripts: { add.sql: 1 } }

timeline:
  - { at: 2s, transfer_lease: { range: main.events, to: n2 } }
  - { at: 2500ms, transfer_lease: { range: main.events, to: n3 } }
  - { at: 4s, id: dies, kill: leaseholder(main.events) }

warmup: 0s
horizon: 28s

expect:
  always:
    - name: each count has all earlier events
      sql: SELECT seen FROM counts WHERE seen <> (SELECT count(*) FROM events WHERE events.crdb_internal_mvcc_timestamp < counts.crdb_internal_mvcc_timestamp)
      rows: []
