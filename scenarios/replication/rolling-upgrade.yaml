# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: both clusters are upgraded while the stream runs
description: >-
  The standby goes first, because it may never be older than its source: its binaries, then its system virtual cluster. The primary's
  binaries, system and application follow. The application's version reaches the standby through the stream, as a failover shows.

clusters:
  east:
    nodes: 3
    version: "25.1"
    storage: heap
    settings: { cluster.auto_upgrade.enabled: false }
    virtual_clusters:
      main: { ranges: 2, settings: { cluster.auto_upgrade.enabled: false } }
  west:
    nodes: 3
    version: "25.1"
    storage: heap
    settings: { cluster.auto_upgrade.enabled: false }

streams:
  dr: { from: east.main, to: west.main }

load:
  kv: { cluster: east, workload: kv, clients: 4, rate: 10/s, read_percent: 50, keys: 100, timeout: 60s }

timeline:
  - { when: dr.replicating, id: west-binaries, upgrade_binary: { node: west.all_nodes, version: "25.2" } }
  - { after: west-binaries, wait: 2s, id: west-system, finalize: { virtual_cluster: west.system, version: "25.2" } }
  - { after: west-system, id: east-binaries, upgrade_binary: { node: east.all_nodes, version: "25.2" } }
  - { after: east-binaries, wait: 2s, id: east-system, finalize: { virtual_cluster: east.system, version: "25.2" } }
  - { after: east-system, wait: 2s, id: east-main, finalize: { virtual_cluster: east.main, version: "25.2" } }
  - { after: east-main, id: switch, failover: { stream: dr, planned: true } }
  - { after: switch, sql: { virtual_cluster: west.main, statement: SHOW CLUSTER SETTING version, rows: [["25.2"]] } }

horizon: 110s
strict: true

expect:
  always: [version_order, linearizable(kv), no_lost_writes(kv)]
  overall: { dr.lost_writes: 0, dr.lag: < 90s, kv.errors: 0 }
