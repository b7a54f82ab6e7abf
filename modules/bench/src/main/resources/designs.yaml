# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a table that changes while far nodes write to it, for planted bugs
description: >-
  A message takes tens of milliseconds, so a transaction that was planned for a table finds another one when it commits, and a server
  that reads the catalog hears of a change before it has the answer. The table is replaced seldom, since nothing is judged that
  overlaps a replacement. 'biplane mutants' looks for bugs of the catalog with it.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

network: { between_zones: 20ms ± 10ms }

load:
  changing: { virtual_cluster: main, workload: records, clients: 12, rate: 25/s, read_percent: 60, schema_change_percent: 2, rows: 20, timeout: 8s }

timeline:
  - { every: 1s..3s, between: [500ms, 6s], id: moves, transfer_lease: { range: main.changing, to: { one_of: [n1, n2, n3] } } }
  - { at: 7s, id: calm, heal: {} }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, rows_consistent(changing)]
