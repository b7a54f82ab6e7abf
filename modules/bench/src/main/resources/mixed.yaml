# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: faults while a cluster is looked after, for planted bugs
description: >-
  Two virtual clusters on the default engine, with few rows that everybody wants beside many that are written once, counts of whole
  tables, and transactions that take their time. Leaders and leaseholders die, all nodes lose power, links are cut in pairs; meanwhile
  a node drains, settings change, and binaries are replaced by those with leader leases, whose version is finalized by itself.

clusters:
  east:
    nodes: 4
    version: "25.1"
    virtual_clusters:
      main: { ranges: 2 }
      second: { ranges: 1 }

load:
  hot: { virtual_cluster: main, workload: kv, clients: 4, rate: 15/s, read_percent: 50, span_percent: 10, keys: 4, timeout: 8s }
  cold: { virtual_cluster: main, workload: kv, clients: 4, rate: 15/s, read_percent: 10, keys: 20000, timeout: 8s }
  lists: { virtual_cluster: second, workload: append, clients: 3, rate: 5/s, lists: 4, max_txn_length: 3, think: 5ms..50ms, timeout: 8s }

timeline:
  - { every: 4s..9s, between: [1s, 18s], id: holder-dies, kill: leaseholder(main.hot), for: 100ms..4s }
  - { every: 4s..9s, between: [1s, 18s], id: leader-dark, power_off: leader(main.cold), for: 100ms..4s }
  - { every: 4s..9s, between: [1s, 18s], id: pair, partition: { between: [[leader(main.hot)], [follower(main.hot)]] }, for: 1s..6s }
  - { every: 4s..9s, between: [1s, 18s], id: syncs, slow_disk: { node: any_node, sync: 40ms ± 20ms }, for: 1s..5s }
  - { at: 2s..16s, id: blackout, power_off: all_nodes, for: 200ms..2s }
  - { every: 2s..5s, between: [1s, 18s], id: moves, transfer_lease: { range: main.cold, to: { one_of: [n1, n2, n3, n4] } } }
  - { at: 1s..3s, id: own, set_setting: { virtual_cluster: second, setting: sql.defaults.idle_in_session_timeout, value: 50s } }
  - { at: 1s..10s, id: leaves, drain: { node: n2, shutdown: true, wait: 8s } }
  - { at: 1s..6s, id: newer, upgrade_binary: { node: all_nodes, version: "25.2" } }
  - { at: 20s, id: calm, heal: {} }

warmup: 0s
horizon: 55s
budget: { safety_only: true }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, effective_settings, no_lost_writes(hot), linearizable(hot), span_counts(hot), no_lost_writes(cold), serializable(lists), linearizable(lists)]
