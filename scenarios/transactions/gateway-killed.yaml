# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a gateway is killed between STAGING and the commit
description: >-
  Each account has a range of its own. The gateway of a transfer dies at the instant when its record is staged, and leaves intents in both ranges.
  After 5 s a waiting client recovers the transaction. No money is lost, and the accounts are free within 7 s.

clusters:
  east:
    nodes: 5
    storage: heap
    # Clients connect to the nodes in their region. Those hold no replica, so no lease dies with the gateway.
    localities: { n4: { region: edge }, n5: { region: edge } }
    replicas: { main.bank: [n1, n2, n3] }
    virtual_clusters:
      main: { ranges: 2 }

network: { between_regions: 2ms }

load:
  bank: { workload: bank, region: edge, clients: 4, rate: 5/s, accounts: 2, max_transfer: 1000000, timeout: 20s }

timeline:
  - { at: 2s, id: dies, kill: gateway(staged), for: 9s }

warmup: 0s
horizon: 14s

expect:
  always: [bank_total(bank), no_lost_writes(bank)]
  sometimes: [txn_recovered]
  overall: { bank.unavailable: < 7s }
