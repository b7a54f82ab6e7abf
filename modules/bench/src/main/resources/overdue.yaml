# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a catalog that arrives after its table was replaced, for planted bugs
description: >-
  A session is stuck while it waits for the catalog, and takes the answer when the table has been replaced and its server has heard so.
  The other sessions there mostly read: a write would notice an old copy. Nothing keeps a server itself from hearing of a change.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

network: { between_zones: 10ms ± 2ms }

load:
  changing: { virtual_cluster: main, workload: records, clients: 12, model: closed, rate: 100/s, read_percent: 84, schema_change_percent: 1, rows: 4, timeout: 8s }

timeline:
  - { every: 1100ms..1300ms, between: [500ms, 9s], id: first, stall_actor: { node: all_nodes, actor: virtual-clusters/main/session-1 }, for: 1s }
  - { every: 1100ms..1300ms, between: [500ms, 9s], id: second, stall_actor: { node: all_nodes, actor: virtual-clusters/main/session-2 }, for: 1s }

buggify: sql.catalog_forgotten

warmup: 0s
horizon: 11s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, rows_consistent(changing)]
