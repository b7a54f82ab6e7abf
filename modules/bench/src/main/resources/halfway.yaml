# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a finalization that raises some nodes, for planted bugs
description: >-
  All processes end while the node that finalizes tells the others of 25.2. Nobody tells them again: with some seeds one node wants
  leader leases from then on, and its followers know of none.

clusters:
  east:
    nodes: 3
    version: "25.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    settings: { cluster.auto_upgrade.enabled: false }

timings: { start: 200ms }
network: { between_zones: 10ms ± 0.1ms }

load:
  kv: { workload: kv, clients: 3, rate: 8/s, read_percent: 40, keys: 10, timeout: 3s }

timeline:
  - { at: 100ms, id: new, upgrade_binary: { node: all_nodes, version: "25.2" } }
  - { after: new, wait: 1s, id: begun, mark: begun }
  - { after: begun, id: raised, sql: "SET CLUSTER SETTING version = '25.2'" }
  - { after: begun, wait: 44ms..54ms, id: lost, kill: all_nodes, for: 200ms }

budget: { quiet: [[20s, 40s]] }
warmup: 0s
horizon: 40s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv), linearizable(kv)]
