# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a processor is cut off during a failover, for mutants
description: Its flush holds versions above the failover time, and reaches the ranges after the revert.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters: { main: { ranges: 3 } }
    settings: { physical_replication.producer.min_checkpoint_frequency: 1s }
  west:
    nodes: 3
    storage: heap
    settings: { physical_replication.consumer.failover_signal_poll_interval: 1s }

streams:
  dr: { from: east.main, to: west.main }

load:
  kv: { cluster: east, workload: kv, clients: 2, rate: 20/s, read_percent: 0, keys: 100 }

timeline:
  - { at: 18s, isolate: west.n3, for: 12s }
  - { at: 18s, failover: dr }

warmup: 0s
horizon: 45s
