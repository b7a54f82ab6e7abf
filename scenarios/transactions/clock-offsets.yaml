# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: transactions over ranges with clock offsets of ±200 ms
description: >-
  Two clocks are 200 ms ahead and two 200 ms behind, within the max_offset of 500 ms. Reads meet values of uncertain order and restart.
  Transactions stay serializable, and each sees what was committed before it began.

clusters:
  east:
    nodes: 5
    storage: heap
    replicas: { main.lists: [n1, n2, n3], main.bank: [n1, n2, n3] }
    virtual_clusters:
      main: { ranges: 3 }

load:
  lists: { workload: append, clients: 5, rate: 30/s, lists: 9, max_txn_length: 3 }
  bank: { workload: bank, clients: 5, rate: 30/s, accounts: 12, max_transfer: 1000000 }

timeline:
  - { at: 500ms, id: ahead, clock_jump: { node: [n1, n4], by: 200ms } }
  - { at: 500ms, id: behind, clock_jump: { node: [n2, n5], by: -200ms } }

warmup: 0s
horizon: 10s

expect:
  always: [serializable(lists), linearizable(lists), bank_total(bank), no_lost_writes(bank)]
  sometimes: [read_uncertain, event(txn.staged)]
  overall: { bank.errors: 0, clock_stopped: 0 }
