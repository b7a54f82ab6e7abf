# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a leaseholder that needs a snapshot, for planted bugs
description: >-
  The holder of an epoch lease does not hear the other replicas of its range, and still reaches the liveness range. It keeps its lease
  and takes writes while they elect another leader, who cuts the log. Then it gets a snapshot, which those writes are not in yet.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas:
      main.lists: { nodes: [n3, n4, n5], lease: n3 }
      system.liveness: { nodes: [n1, n2, n3, n4, n5], lease: n1 }

timings: { raft_log_truncation_threshold: 1B }

load:
  lists: { virtual_cluster: main, workload: append, clients: 60, rate: 10/s, lists: 20, max_txn_length: 2, until: 10s, timeout: 15s }

timeline:
  - { at: 1s, id: apart, one_way: { from: [n4, n5], to: n3 }, for: 5s..7s }

warmup: 0s
horizon: 18s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, serializable(lists), linearizable(lists)]
