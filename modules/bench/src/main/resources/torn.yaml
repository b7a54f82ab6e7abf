# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: stores of which one is ahead when the power is back, for planted bugs
description: >-
  Syncs are slow and tails tear, so a loss of power leaves more of one store than of another. Logs are cut all the time, and who was
  away gets a snapshot.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

disk: { sync: 30ms ± 10ms }

timings: { raft_log_truncation_threshold: 64B }

# One write at a time: with more, the log's next sync covers the rows before a cut is written.
load:
  kv: { workload: kv, clients: 1, rate: 20/s, read_percent: 0, keys: 4, until: 7s, timeout: 5s }

timeline:
  - { at: 100ms, id: tears, torn_tail: [n1, n2, n3] }
  - { at: 200ms, id: away, kill: n3, for: 3500ms }
  - { when: event(range.snapshot), id: slow, slow_disk: { node: n3, sync: 300ms }, for: 400ms }
  - { when: event(range.snapshot), wait: 50ms..400ms, id: amid, power_off: n3, for: 50ms }
  - { at: 6s..6500ms, id: dark, power_off: [n1, n2, n3], for: 50ms }
  - { at: 7s, id: back, mark: back }

buggify: log.cut_early, journal.snapshot_early

warmup: 0s
horizon: 13s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
