# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: 64 clients update one row
description: >-
  A bank has two accounts, so every transfer needs the lock on the first row. The clients wait in its queue and are served in order.
  None gets a retry error, and none waits much longer than the others.

clusters:
  east: { nodes: 3, storage: heap }

load:
  bank: { workload: bank, model: closed, clients: 64, rate: 1000/s, accounts: 2, max_transfer: 1000000, timeout: 10s }

warmup: 0s
horizon: 3s

expect:
  always: [bank_total(bank), no_lost_writes(bank)]
  sometimes: [lock_wait]
  overall: { bank.errors: 0, bank.transfer.max: < 1s, deadlock: 0 }
