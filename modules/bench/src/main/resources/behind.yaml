# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a virtual cluster that cannot follow, for planted bugs
description: >-
  The node runs a binary that is too new for one of its virtual clusters, which could still be helped by the old one. So the system
  must not be finalized. 'biplane mutants' looks for one bug of upgrades with it.

clusters:
  east:
    nodes: 1
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { settings: { cluster.auto_upgrade.enabled: false } }
      late: { version: "23.2", settings: { cluster.auto_upgrade.enabled: false } }
    settings: { cluster.auto_upgrade.enabled: false }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 2, rate: 10/s, keys: 20, timeout: 8s }

timeline:
  - { at: 500ms, id: newer, restart: { node: n1, version: "24.2" } }
  - { after: newer, wait: 5s, id: too-far, finalize: { virtual_cluster: system, version: "24.2", expect_error: would be too far behind } }

warmup: 0s
horizon: 18s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv)]
