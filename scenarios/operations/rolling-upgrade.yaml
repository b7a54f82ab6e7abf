# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: binaries replaced node by node, then versions finalized, system first
description: >-
  Five nodes go from 23.2 to 24.1 one after another under load. On the way: a rollback works while nothing is finalized,
  main cannot be finalized before the system, the system cannot go on to 24.2 while main is still at 23.2 (nor would a
  24.2 binary serve it), and an old binary is refused once the system is finalized.

clusters:
  east:
    nodes: 5
    version: "23.2"
    virtual_clusters:
      main: { ranges: 20, settings: { cluster.auto_upgrade.enabled: false } }
    settings: { cluster.auto_upgrade.enabled: false }

load:
  kv: { workload: kv, clients: 16, rate: 40/s, read_percent: 76, span_percent: 4, keys: 500 }
  bank: { workload: bank, clients: 4, rate: 4/s, accounts: 20, max_transfer: 1000000 }

timeline:
  - { at: 8s, id: n1-new, upgrade_binary: { node: n1, version: "24.1" } }
  - { after: n1-new, wait: 3s, id: n2-new, upgrade_binary: { node: n2, version: "24.1" } }
  - { after: n2-new, wait: 3s, id: n2-back, rollback: { node: n2, version: "23.2" } }
  - { after: n2-back, wait: 3s, id: n2-again, upgrade_binary: { node: n2, version: "24.1" } }
  - { after: n2-again, wait: 3s, id: n3-new, upgrade_binary: { node: n3, version: "24.1" } }
  - { after: n3-new, wait: 3s, id: n4-new, upgrade_binary: { node: n4, version: "24.1" } }
  - after: n4-new
    wait: 2s
    id: one-node-behind
    finalize: { virtual_cluster: system, version: "24.1", expect_error: less than target cluster version }
  - { after: one-node-behind, wait: 1s, id: n5-new, upgrade_binary: { node: n5, version: "24.1" } }
  - after: n5-new
    wait: 2s
    id: main-too-early
    finalize:
      virtual_cluster: main
      version: "24.1"
      expect_error: the storage cluster has not yet been upgraded
  - { after: main-too-early, wait: 1s, id: system-done, finalize: { virtual_cluster: system, version: "24.1" } }
  - after: system-done
    wait: 1s
    id: too-new-for-main
    upgrade_binary: { node: n1, version: "24.2", expect_error: executable version is too new }
  - after: too-new-for-main
    wait: 2s
    id: skew-too-large
    finalize:
      virtual_cluster: system
      version: "24.2"
      expect_error: virtual cluster "main" would be too far behind
  - { after: skew-too-large, wait: 1s, id: n1-back, rollback: { node: n1, version: "24.1" } }
  - { after: n1-back, wait: 2s, id: main-done, finalize: { virtual_cluster: main, version: "24.1" } }
  - after: main-done
    wait: 1s
    id: downgrade
    finalize: { virtual_cluster: main, version: "23.2", expect_error: versions cannot be downgraded }
  - after: downgrade
    wait: 1s
    id: too-old
    upgrade_binary: { node: n5, version: "23.2", expect_error: v23.2 is incompatible with data in store }
  - { after: too-old, wait: 2s, id: n5-back, restart: { node: n5, version: "24.1" } }
  - after: n5-back
    wait: 2s
    id: show-main
    sql: { virtual_cluster: main, statement: SHOW CLUSTER SETTING version, rows: [["24.1"]] }
  - after: show-main
    id: show-system
    sql: { virtual_cluster: system, statement: SHOW CLUSTER SETTING version, rows: [["24.1"]] }

horizon: 125s

expect:
  always:
    - raft_safety
    - single_leaseholder
    - tenant_isolation
    - version_order
    - no_lost_writes(kv)
    - span_counts(kv)
    - no_lost_writes(bank)
    - bank_total(bank)
  sometimes: [version_finalized, version_refused, lease_transferred, session_moved, drained]
  # Six: one for each step above that says expect_error.
  overall: { kv.errors: 0, bank.errors: 0, kv.unavailable: < 1s, version_finalized: 2, version_refused: 6 }
  during upgrade_binary: { kv.max: < 1s }
  after show-system: { kv.p50: < 1.5x before }
  as_written:
    after show-system: { kv.p99: < 1.5x before }
