# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a node that died blocks the end of an upgrade
description: >-
  All nodes that live run the new release, and the version cannot be finalized: nobody knows which binary the dead one will
  come back with. It is possible once the dead node is decommissioned, for which its replicas are made anew elsewhere, after
  server.time_until_store_dead. Public reports: cockroachdb/cockroach#66468, #71054, #74623, #30182.

clusters:
  east:
    nodes: 6
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { cluster.auto_upgrade.enabled: false } }
    settings: { cluster.auto_upgrade.enabled: false, server.time_until_store_dead: 1m15s }

load:
  kv: { workload: kv, clients: 5, rate: 10/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { at: 2s, id: dies, kill: n6 }
  - { at: 10s, id: new, upgrade_binary: { node: [n1, n2, n3, n4, n5], version: "24.2" } }
  - { after: new, wait: 2s, id: too-early, finalize: { virtual_cluster: system, version: "24.2", expect_error: n6 } }
  - { after: too-early, id: out, decommission: n6 }
  - { after: out, wait: 2s, id: done, finalize: { virtual_cluster: system, version: "24.2" } }

horizon: auto
max_horizon: 200s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv)]
  sometimes: [version_finalized, version_refused]
