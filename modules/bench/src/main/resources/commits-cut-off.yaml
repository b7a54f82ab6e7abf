# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a gateway is cut off amid its commits, for mutants
description: >-
  All clients use n4, which is far away, so several commits are in flight. It loses one of the two leaseholders, and soon all nodes, for longer
  than its transactions live. A query recovers those with an intent in the first range, and afterwards n4 repeats its writes.

clusters:
  east:
    nodes: 4
    storage: heap
    localities: { n4: { region: edge } }
    replicas: { main.bank: { nodes: [n1, n2, n3], lease: n1 } }

network: { between_regions: 100ms }

load:
  bank: { workload: bank, region: edge, model: closed, clients: 24, rate: 50/s, accounts: 400, max_transfer: 1000000, timeout: 30s }

timeline:
  - { at: 0s, id: halves, split: { table: main.bank, key: 200 } }
  - { after: halves, transfer_lease: { range: main.bank/2, to: n2 } }
  - { at: 2500ms, partition: { between: [[n4], [{ one_of: [n1, n2, n2] }]] }, for: 1s }
  - { at: 2850ms, partition: { between: [[n4], [others]] }, for: 6500ms..9s }
  - { at: 3s, sql: { virtual_cluster: main, statement: SELECT count(*) FROM bank WHERE id < 200 } }

warmup: 0s
horizon: 14s

expect:
  always: [bank_total(bank), no_lost_writes(bank)]
