# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a drain and an upgrade in little time, for planted bugs
description: >-
  A small cluster under a light load: a node drains and comes back, binaries are replaced, versions are finalized, and what must be
  refused is tried. 'biplane mutants' looks for bugs of drains, settings and upgrades with it.

clusters:
  east:
    nodes: 4
    version: "23.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 2, settings: { cluster.auto_upgrade.enabled: false } }
    settings: { cluster.auto_upgrade.enabled: false }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 6, rate: 30/s, read_percent: 50, span_percent: 5, keys: 20 }
  bank: { virtual_cluster: main, workload: bank, clients: 3, rate: 15/s, accounts: 5, max_transfer: 1000000 }

timeline:
  - { at: 2s, id: drain-n2, drain: { node: n2 } }
  - { after: drain-n2, wait: 1s, id: n2-back, restart: { node: n2 } }
  - { after: n2-back, wait: 1s, id: n1-new, upgrade_binary: { node: n1, version: "24.1" } }
  - { after: n1-new, wait: 500ms, id: one-alone, finalize: { virtual_cluster: system, version: "24.1", expect_error: less than target cluster version } }
  - { after: one-alone, wait: 500ms, id: n1-old, rollback: { node: n1, version: "23.2" } }
  - { after: n1-old, wait: 500ms, id: all-new, upgrade_binary: { node: all_nodes, version: "24.1" } }
  - { after: all-new, wait: 1s, id: main-too-early, finalize: { virtual_cluster: main, version: "24.1", expect_error: has not yet been upgraded } }
  - { after: main-too-early, wait: 500ms, id: system-done, finalize: { virtual_cluster: system, version: "24.1" } }
  - { after: system-done, wait: 500ms, id: too-new, upgrade_binary: { node: n3, version: "24.2" } }
  - { after: too-new, wait: 1s, id: too-far, finalize: { virtual_cluster: system, version: "24.2", expect_error: "" } }
  - { after: too-far, wait: 500ms, id: main-done, finalize: { virtual_cluster: main, version: "24.1" } }
  - { after: main-done, wait: 500ms, id: downgrade, finalize: { virtual_cluster: main, version: "23.2", expect_error: versions cannot be downgraded } }

warmup: 0s
horizon: 60s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv), span_counts(kv), no_lost_writes(bank), bank_total(bank)]
  sometimes: [lease_transferred, drained, version_finalized]
  overall: { kv.errors: 0, bank.errors: 0 }
