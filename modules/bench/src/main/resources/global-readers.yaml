# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: readers of a global table in two regions, for mutants
description: >-
  The far clock is ahead, and messages take too long to bring the near clocks up to it. A near reader must see what a far client has
  already written or read, also while its own replica is cut off.

clusters:
  east:
    nodes: 3
    regions: [far, near]
    storage: heap
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }
    zone_configs: { main.kv: { global_reads: true } }

network: { between_regions: 70ms ± 1ms }
clocks: { offset: 1ms }

load:
  kv: { workload: kv, clients: 15, rate: 70/s, read_percent: 90, keys: 2, timeout: 8s }

timeline:
  - { at: 0s, id: ahead, clock_jump: { node: region(far), by: 300ms } }
  - { every: 1500ms, between: [1500ms, 5s], id: deaf, one_way: { from: region(far), to: region(near) }, for: 900ms }

warmup: 0s
horizon: 7s

expect:
  always: [linearizable(kv)]
