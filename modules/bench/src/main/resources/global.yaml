scenario: global tables under clock offsets
description: Followers serve the reads of two global tables, while clocks differ by 300 ms.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }
    zone_configs:
      main.kv: { global_reads: true }
      main.lists: { global_reads: true }

load:
  kv: { workload: kv, clients: 12, rate: 25/s, read_percent: 80, keys: 4 }
  lists: { workload: append, clients: 6, rate: 4/s, lists: 9, max_txn_length: 2 }

timeline:
  - { at: 500ms, id: ahead, clock_jump: { node: n1, by: 150ms } }
  - { at: 500ms, id: behind, clock_jump: { node: n2, by: -150ms } }

warmup: 0s
horizon: 8s

expect:
  always: [linearizable(kv), serializable(lists), linearizable(lists)]
