# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a virtual cluster is a version behind, and never ahead
description: >-
  The virtual cluster may not be finalized before the system is. Afterwards it serves on at its old version, until somebody finalizes it too.

clusters:
  east:
    nodes: 1
    version: "23.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { cluster.auto_upgrade.enabled: false } }
    settings: { cluster.auto_upgrade.enabled: false }

timings: { start: 200ms }

load:
  kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 50, keys: 20, timeout: 20s }

timeline:
  - { at: 1s, id: new, restart: { node: n1, version: "24.1" } }
  - { after: new, id: ahead, finalize: { virtual_cluster: main, version: "24.1", expect_error: preventing tenant upgrade } }
  - { after: ahead, id: system, finalize: { virtual_cluster: system, version: "24.1" } }
  - { after: system, wait: 1s, id: behind, sql: { statement: SHOW CLUSTER SETTING version, virtual_cluster: main, rows: ["23.2"] } }
  - { after: behind, id: follows, finalize: { virtual_cluster: main, version: "24.1" } }

warmup: 0s
horizon: 16s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv), linearizable(kv)]
  overall: { version_finalized: 2 }
