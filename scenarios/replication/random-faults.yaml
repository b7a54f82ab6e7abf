# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: random faults on both sides, and a failover at a random time
description: >-
  Run it with many seeds. Short timers put many checkpoints into a short run. Whatever happens, the standby equals the source at the failover time,
  each session's writes arrive as a prefix, and a bank whose transfers span ranges keeps its total.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters: { main: { ranges: 2 } }
    settings: { physical_replication.producer.min_checkpoint_frequency: 1s }
  west:
    nodes: 3
    storage: heap
    settings:
      physical_replication.consumer.job_checkpoint_frequency: 1s
      physical_replication.consumer.minimum_flush_interval: 500ms

clocks: { offset: 100ms }
network: { between_clusters: 20ms ± 5ms }

streams:
  dr: { from: east.main, to: west.main, at: 0s..3s }

load:
  kv: { cluster: east, workload: kv, clients: 3, rate: 12/s, read_percent: 0, keys: 50 }
  bank: { cluster: east, workload: bank, clients: 2, rate: 5/s, accounts: 10 }

timeline:
  - { every: 12s..25s, between: [1s, 35s], kill: east.any_node, for: 1s..5s }
  - { every: 12s..25s, between: [3s, 35s], power_off: west.any_node, for: 1s..5s }
  - { every: 10s..25s, between: [8s, 35s], pause: any_node, for: 1s..8s }
  - { every: 10s..25s, between: [10s, 35s], partition: [east.any_node, west.any_node], for: 1s..8s }
  - { every: 10s..25s, between: [14s, 35s], isolate: any_node, for: 1s..6s }
  - { every: 8s..20s, between: [2s, 35s], split: east.main.kv }
  - { when: dr.replicating, wait: 0s..25s, id: switch, failover: dr }
  # A processor that resumes after the revert must not ingest.
  - { when: dr.failover_pending, pause: west.any_node, for: 1s..6s }

horizon: 75s

expect:
  always: [bank_total(bank)]
  sometimes: [event(txn.staged)]
  during switch: { duration: < 60s }
