# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a node that loses power while its replicas leave, for planted bugs
description: >-
  Replicas leave one node for another, which has just joined. Both have slow syncs, torn tails, and lose power meanwhile: rows
  are wiped and logs erased on the one, logs begun and snapshots installed on the other.

clusters:
  east:
    nodes: 3
    spare_nodes: 1
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }

disk: { sync: 20ms ± 10ms }

timings: { raft_log_truncation_threshold: 1KiB, replicate_queue_interval: 500ms }

load:
  kv: { workload: kv, clients: 6, rate: 20/s, read_percent: 10, keys: 12, until: 4s, timeout: 5s }

timeline:
  - { at: 100ms, id: joins, add_node: n4 }
  - { after: joins, id: tears, torn_tail: [n1, n2, n3, n4] }
  - { after: joins, id: slow, slow_disk: { node: n3, sync: 50ms..150ms } }
  - { after: joins, id: leaves, decommission: { node: n3, checks: skip } }
  - { when: event(range.replicas), wait: 300ms..1200ms, id: leaver, power_off: n3, for: 50ms }
  - { when: event(range.replicas), wait: 300ms..1200ms, id: joiner, power_off: n4, for: 50ms }
  - { at: 4s, id: back, mark: back }

buggify: log.cut_early, journal.snapshot_early

warmup: 0s
horizon: 9s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
