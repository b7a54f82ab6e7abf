# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a standby loses its quorum for longer than a flush waits, for mutants
description: >-
  The node that runs the ingestion job and its processor stays up, and a flush gives up after three minutes. The stream must send that
  data again when the other nodes are back.

clusters:
  east: { nodes: 1, storage: heap }
  west:
    nodes: 3
    storage: heap
    settings:
      physical_replication.consumer.job_checkpoint_frequency: 100ms

streams:
  dr: { from: east.main, to: west.main }

load:
  kv: { cluster: east, workload: kv, clients: 1, rate: 5/s, read_percent: 0, keys: 1000, until: 40s }

timeline:
  - { at: 15s..20s, kill: [west.n2, west.n3], for: 200s }

warmup: 0s
horizon: 250s

expect:
  always: [standby_equal]
