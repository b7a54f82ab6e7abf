# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a virtual cluster that is finalized after the system, for planted bugs
description: >-
  The system has a version with another form of rows, and the virtual cluster does not have it yet; its SQL server starts before it gets
  it, and after. No version here has leader leases, and a node that is alone needs nobody's support to take one.

clusters:
  east:
    nodes: 1
    version: "24.3"
    storage: heap
    virtual_clusters:
      main: { version: "24.1", settings: { cluster.auto_upgrade.enabled: false } }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 2, rate: 10/s, read_percent: 50, keys: 20, timeout: 8s }

timeline:
  - { at: 1s, id: main-done, finalize: { virtual_cluster: main, version: "24.3" } }
  - { at: 2s, id: again, crash_sql_server: { node: n1 } }

warmup: 0s
horizon: 5s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv)]
