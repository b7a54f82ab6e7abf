# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: transactions that take their time, for planted bugs
description: >-
  Clients that think between the statements of their transactions, few lists that all of them want, and a fault every second or two.
  Nodes drain meanwhile, and servers give up soon on what does not answer. 'biplane mutants' looks for bugs of transactions and sessions with it.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 2, settings: { server.shutdown.transactions.timeout: 100ms } }
    settings: { kv.replica_circuit_breaker.slow_replication_threshold: 1500ms }

# The load is closed: these transactions deadlock often, and an open one would never work off the backlog of a fault.
load:
  lists: { virtual_cluster: main, workload: append, model: closed, clients: 6, rate: 30/s, lists: 6, think: 5ms ± 5ms, timeout: 8s }

timeline:
  - { at: 1s..9s, id: leaves, stop: any_node, for: 1s..3s }
  - { every: 2s..5s, between: [1s, 11s], id: still, pause: any_node, for: 100ms..2s }
  - { every: 2s..5s, between: [1s, 11s], id: apart, partition: { between: [[any_node], [others]] }, for: 500ms..2s }
  - { every: 2s..5s, between: [1s, 11s], id: syncs, slow_disk: { node: any_node, sync: 100ms ± 50ms }, for: 1s..5s }
  - { every: 2s..5s, between: [1s, 11s], id: jumps, clock_jump: { node: any_node, by: { one_of: [-200ms, -100ms, 100ms, 200ms] } }, for: 1s..4s }
  - { every: 500ms..2s, between: [1s, 11s], id: moves, transfer_lease: { range: main.lists, to: { one_of: [n1, n2, n3] } } }
  - { at: 12s, id: calm, heal: {} }
  # What was asked for before has come to its end.
  - { at: 22s, id: settled, heal: {} }

warmup: 0s
horizon: 25s
grace: 5s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, serializable(lists), linearizable(lists)]
  after settled: { lists.errors: 0 }
