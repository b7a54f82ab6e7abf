# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a process that ends while it installs a snapshot, for planted bugs
description: >-
  A node is away while the leader changes and the log is cut. Its disk is slow when the snapshot comes, and it restarts while the
  snapshot is in its engine and the sync is not over after which its log would hear of it.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

timings: { raft_log_truncation_threshold: 4KiB }

load:
  kv: { workload: kv, clients: 4, rate: 80/s, read_percent: 10, keys: 6, until: 7s, timeout: 5s }

timeline:
  - { at: 500ms, id: away, kill: n3, for: 4s }
  - { at: 1s, id: moves, transfer_lease: { range: main.kv, to: n2 } }
  - { when: event(range.snapshot), id: slow, slow_disk: { node: n3, sync: 500ms }, for: 500ms }
  - { when: event(range.snapshot), wait: 100ms, id: again, restart: { node: n3 } }

warmup: 0s
horizon: 13s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
