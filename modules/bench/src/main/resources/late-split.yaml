# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a follower that applies a split late, for mutants
description: >-
  One replica of the table is stuck while the table is split. The new range's leader sends its node a snapshot, whose keys the stuck
  replica still owns.

clusters:
  east:
    nodes: 3
    storage: heap
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 4, rate: 40/s, read_percent: 50, keys: 20, timeout: 5s }

timeline:
  - { at: 500ms, stall_actor: { node: n3, actor: replica(main.kv/1) }, for: 3s }
  - { at: 1s, split: { table: main.kv, key: 0 } }

warmup: 0s
horizon: 6s

expect:
  always: [raft_safety, single_leaseholder, no_lost_writes(kv), linearizable(kv)]
