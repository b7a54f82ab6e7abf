# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: commits over ranges abort under a changefeed, for mutants
description: Transactions on few rows conflict, so some lay an intent on one range and fail on another. The feed must not emit those writes.

clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } }

load:
  bank: { workload: bank, model: closed, clients: 8, rate: 80/s, accounts: 4, until: 2s, default_checks: false }
  lists: { workload: append, model: closed, clients: 6, rate: 60/s, lists: 4, max_txn_length: 4, think: 5ms..20ms, until: 2s, default_checks: false }

timeline:
  - { at: 0s, sql: { virtual_cluster: main, statement: "CREATE CHANGEFEED FOR bank, lists INTO 'kafka://b' WITH min_checkpoint_frequency = '1s'" } }
  - { at: 100ms, split: { table: main.bank, key: 2 } }
  - { at: 100ms, split: { table: main.lists, key: 2 } }

warmup: 0s
horizon: 7s
