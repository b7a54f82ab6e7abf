# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: finalizing 25.2 turns epoch leases into leader leases
description: >-
  The same crash of a leaseholder, twice: with 25.2 binaries before the upgrade is finalized, and after it. Before, ranges
  still hold epoch leases and somebody has to raise the dead node's epoch; after, leader leases need no liveness record.

clusters:
  east:
    nodes: 5
    version: "25.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { cluster.auto_upgrade.enabled: false } }
    settings: { cluster.auto_upgrade.enabled: false }

load:
  kv: { workload: kv, clients: 10, rate: 40/s, read_percent: 50, keys: 200, timeout: 20s }

timeline:
  - { at: 5s, id: binaries, upgrade_binary: { node: all_nodes, version: "25.2" } }
  - { after: binaries, wait: 2s, id: crash-before, kill: { node: leaseholder(main.kv) }, for: 10s }
  - { after: crash-before, wait: 3s, id: system-done, finalize: { virtual_cluster: system, version: "25.2" } }
  - { after: system-done, wait: 1s, id: main-done, finalize: { virtual_cluster: main, version: "25.2" } }
  - { after: main-done, wait: 6s, id: crash-after, kill: { node: leaseholder(main.kv) }, for: 10s }

horizon: 60s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv), linearizable(kv)]
  sometimes: [version_finalized, lease_acquired, lease_expired]
  before: { kv.errors: 0 }
  during binaries: { kv.errors: 0 }
  during crash-before: { kv.unavailable: < 7.2s, epoch_bumped: at least 1 }
  within 1s of main-done: { kv.errors: 0 }
  during crash-after: { kv.unavailable: < 6.7s, epoch_bumped: 0 }
  within 3s of crash-after: { kv.errors: 0 }
  as_written:
    during crash-after: { lease_expired: at least 1 }
    within 3s of crash-after: { kv.p95: < 2x before, kv.p99: < 2x before }
