# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: an upgrade is made final under load
description: >-
  Once all nodes run 25.2 the version is finalized, and epoch leases become leader leases while clients work. There is no way back then: an
  old binary refuses to start.

clusters:
  east:
    nodes: 3
    version: "25.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { cluster.auto_upgrade.enabled: false } }
    settings: { cluster.auto_upgrade.enabled: false }

timings: { start: 200ms }

load:
  kv: { workload: kv, clients: 6, rate: 20/s, read_percent: 50, keys: 20, timeout: 20s }

timeline:
  - { at: 1s, id: new, upgrade_binary: { node: all_nodes, version: "25.2" } }
  - { after: new, id: final, finalize: { virtual_cluster: system, version: "25.2" } }
  - { after: final, wait: 1s, id: too-late, rollback: { node: n3, version: "25.1", expect_error: incompatible with data in store } }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv), linearizable(kv)]
  sometimes: [version_finalized, version_refused]
  overall: { kv.max: < 1s }
