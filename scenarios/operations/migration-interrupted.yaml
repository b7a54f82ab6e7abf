# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the node that runs a migration dies
description: >-
  The node that finalizes the system's upgrade is killed in its first migration. The version stays where it was, and SHOW JOBS shows
  what holds it up: another node adopts the job and waits for the dead one. Once that is back, the system finishes, and then main.

clusters:
  east:
    nodes: 3
    version: "25.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

timings: { start: 200ms }

# Slow links, so that a migration lasts long enough to be hit.
network: { within_zone: 20ms, between_zones: 20ms }

load:
  kv: { workload: kv, clients: 3, rate: 3/s, read_percent: 50, keys: 20, timeout: 20s }

timeline:
  - { at: 1s, id: new, upgrade_binary: { node: all_nodes, version: "25.2" } }
  - { when: event(job.started), id: crash, kill: coordinator(migration), for: 60s }
  - when: event(job.adopted)
    wait: 10s
    id: held
    sql:
      statement: SELECT status, running_status FROM [SHOW JOBS] WHERE job_type = 'MIGRATION'
      rows: [[running, "waiting: n1 required, but unavailable"]]
  - { after: held, id: old, sql: { statement: SHOW CLUSTER SETTING version, rows: ["25.1"] } }
  - when: finalized(main 25.2)
    id: migrated
    sql:
      virtual_cluster: main
      statement: SELECT count(*) FROM [SHOW JOBS] WHERE job_type = 'MIGRATION' AND status = 'succeeded'
      rows: ["3"]

warmup: 0s
horizon: 170s
strict: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv)]
  sometimes: [job_adopted, version_finalized]
