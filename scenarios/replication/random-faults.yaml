# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: random faults on both sides, and a failover at a random time
description: >-
  Run it with many seeds. Short timers put many checkpoints into a short run. Whatever happens, the standby equals the source at the failover time,
  and each session's writes arrive as a prefix.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters: { main: { ranges: 3 } }
    settings: { physical_replication.producer.min_checkpoint_frequency: 1s }
  west:
    nodes: 3
    storage: heap
    settings:
      physical_replication.consumer.job_checkpoint_frequency: 1s
      physical_replication.consumer.minimum_flush_interval: 500ms

network: { between_clusters: 20ms ± 5ms }

streams:
  dr: { from: east.main, to: west.main, at: 0s..3s }

load:
  kv: { cluster: east, workload: kv, clients: 4, rate: 20/s, read_percent: 10, keys: 50 }
  bank: { cluster: east, workload: bank, clients: 2, rate: 5/s, accounts: 10 }

timeline:
  - { every: 12s..25s, between: [0s, 45s], kill: east.any_node, for: 1s..5s }
  - { every: 12s..25s, between: [0s, 45s], power_off: west.any_node, for: 1s..5s }
  - { every: 10s..25s, between: [0s, 45s], pause: any_node, for: 1s..8s }
  - { every: 10s..25s, between: [0s, 45s], partition: [east.any_node, west.any_node], for: 1s..8s }
  - { every: 10s..25s, between: [0s, 45s], isolate: any_node, for: 1s..6s }
  - { every: 8s..20s, between: [0s, 45s], split: east.main.kv }
  - { when: dr.replicating, wait: 0s..35s, id: switch, failover: dr }

horizon: 100s

expect:
  always: [bank_total(bank)]
  during switch: { duration: < 90s }
