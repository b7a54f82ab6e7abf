# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a planned failover and a failback lose nothing
description: >-
  The clients are held until the standby has their last write, and then move to it. The failback replicates west's writes to east
  without a new scan, and moves the clients back in the same way. The clients wait, but their history stays linearizable.

clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 2 } } }
  west: { nodes: 3, storage: heap }

streams:
  dr: { from: east.main, to: west.main }

load:
  kv: { cluster: east, workload: kv, clients: 4, rate: 8/s, read_percent: 50, keys: 100, timeout: 60s }
  bank: { cluster: east, workload: bank, clients: 2, rate: 4/s, accounts: 20, max_transfer: 1000000, timeout: 60s }

timeline:
  - { at: 20s, id: away, failover: { stream: dr, planned: true } }
  - { after: away, wait: 10s, id: back, failback: dr }

horizon: auto
max_horizon: 120s
strict: true

expect:
  always: [linearizable(kv), no_lost_writes(kv), no_lost_writes(bank), bank_total(bank), effective_settings, version_order]
  overall: { dr.lost_writes: 0, dr.rpo: 0s, dr.rto: < 45s }
  after back: { kv.errors: 0, bank.errors: 0 }
