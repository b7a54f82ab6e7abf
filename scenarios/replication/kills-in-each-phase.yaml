# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a node dies on each side in each phase of a stream
description: >-
  The ingestion job's coordinator and a leaseholder of the primary are killed during the initial scan, while the stream replicates, while
  a failover waits, and while it reverts. The standby still equals the source at the failover time.

clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 3 } } }
  west: { nodes: 3, storage: heap }

network: { between_clusters: 30ms ± 3ms }

streams:
  dr: { from: east.main, to: west.main, at: 5s }

load:
  kv: { cluster: east, workload: kv, clients: 4, rate: 8/s, read_percent: 20, keys: 200 }
  bank: { cluster: east, workload: bank, clients: 2, rate: 2/s, accounts: 20 }

timeline:
  - { when: dr.initial_scan, kill: coordinator(dr), for: 3s }
  - { when: dr.initial_scan, kill: leaseholder(east.main.kv), for: 3s }
  - { when: dr.replicating, kill: coordinator(dr), for: 3s }
  - { when: dr.replicating, kill: leaseholder(east.main.kv), for: 3s }
  - { at: 100s, id: switch, failover: { stream: dr, to: 105s } }
  - { when: dr.failover_pending, wait: 1s, kill: coordinator(dr), for: 3s }
  - { when: dr.failover_pending, wait: 1s, kill: leaseholder(east.main.kv), for: 3s }
  - { when: dr.failing_over, kill: coordinator(dr), for: 3s }
  - { when: dr.failing_over, kill: leaseholder(east.main.kv), for: 3s }

horizon: auto
max_horizon: 170s
strict: true

expect:
  always: [bank_total(bank)]
  sometimes: [job_adopted]
  during switch: { duration: < 60s }
  after switch: { kv.errors: 0 }
