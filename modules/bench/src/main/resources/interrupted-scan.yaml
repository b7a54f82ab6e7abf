# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: the standby is killed during the initial scan, for mutants
description: >-
  The rows are written before the stream starts, and a narrow link stretches their scan over several checkpoints. When the stream resumes,
  some spans are scanned and others are not.

clusters:
  east:
    nodes: 1
    storage: heap
    virtual_clusters: { main: { ranges: 8 } }
  west:
    nodes: 1
    storage: heap
    settings:
      physical_replication.consumer.minimum_flush_interval: 200ms
      physical_replication.consumer.job_checkpoint_frequency: 500ms

streams:
  dr: { from: east.main, to: west.main, at: 4s }

load:
  kv: { cluster: east, workload: kv, clients: 2, rate: 40/s, read_percent: 0, keys: 1000, value_size: 1000B, until: 3s }

timeline:
  - { at: 3s, slow_network: { from: east.all_nodes, to: west.all_nodes, bandwidth: 20KiB/s }, for: 8s }
  - { when: dr.initial_scan, wait: 2s..4s, kill: west.n1, for: 500ms }

warmup: 0s
horizon: 25s

expect:
  always: [standby_equal]
