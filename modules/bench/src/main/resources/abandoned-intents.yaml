# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a replicated cluster's gateway dies amid its commits, for mutants
description: Its intents are resolved after 5 s, when the ranges have closed their timestamps. The standby must still get their values.

clusters:
  east:
    nodes: 4
    storage: heap
    localities: { n4: { region: edge } }
    replicas: { main.bank: { nodes: [n1, n2, n3], lease: n1 } }
    settings: { physical_replication.producer.min_checkpoint_frequency: 1s }
  west:
    nodes: 1
    storage: heap
    settings:
      physical_replication.consumer.job_checkpoint_frequency: 1s
      physical_replication.consumer.minimum_flush_interval: 500ms

network: { between_regions: 100ms }

streams:
  dr: { from: east.main, to: west.main }

load:
  bank: { cluster: east, workload: bank, region: edge, model: closed, clients: 16, rate: 30/s, accounts: 100, timeout: 30s }

timeline:
  - { at: 0s, split: { table: east.main.bank, key: 50 } }
  - { at: 5s, kill: east.n4 }

warmup: 0s
horizon: 15s
