# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a table that is replaced while a server does not hear of it, for planted bugs
description: >-
  A SQL server is stuck or cut off, and its sessions go on with the descriptors that it has leased.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  changing: { virtual_cluster: main, workload: records, clients: 9, rate: 40/s, read_percent: 50, schema_change_percent: 3, rows: 4, timeout: 8s }

timeline:
  - { every: 3s..5s, between: [1s, 16s], id: stuck, stall_actor: { node: any_node, actor: virtual-clusters/main }, for: 2s..3s }
  - { every: 5s..8s, between: [1s, 16s], id: apart, isolate: any_node, for: 2s..4s }

warmup: 0s
horizon: 24s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, rows_consistent(changing)]
