# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: writes that outlast the closed timestamp's lag, for mutants
description: >-
  A follower read makes the table's range close timestamps. Then both followers are stuck, so the leaseholder's writes stay in flight for
  longer than the 3 s by which closed timestamps trail its clock.

clusters:
  east:
    nodes: 3
    version: "25.1"
    storage: heap
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

load:
  kv: { workload: kv, clients: 4, rate: 20/s, read_percent: 50, keys: 20, timeout: 10s }

timeline:
  - { at: 5s, sql: { virtual_cluster: main, statement: SELECT count(*) FROM kv AS OF SYSTEM TIME follower_read_timestamp() } }
  - { at: 6s, stall_actor: { node: n2, actor: replica(main.kv/1) }, for: 4s }
  - { at: 6s, stall_actor: { node: n3, actor: replica(main.kv/1) }, for: 4s }

warmup: 0s
horizon: 16s

expect:
  always: [raft_safety, single_leaseholder, no_lost_writes(kv), linearizable(kv)]
